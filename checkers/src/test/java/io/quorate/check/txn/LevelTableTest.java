package io.quorate.check.txn;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each level forbids what the table in docs/reference/levels.md says, and nothing else: each
 * anomaly is planted in a history that has no graver one, which is judged at every level.
 */
class LevelTableTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));
  private static final int CELLS = 5;

  private static final Map<AnomalyKind, List<String>> PLANTED =
      Map.ofEntries(
          entry(
              AnomalyKind.DUPLICATE_ELEMENTS,
              List.of("0 do [[:append :x 1]]", "1 do [[:r :x [1 1]]]")),
          entry(
              AnomalyKind.CYCLIC_VERSIONS,
              List.of(
                  "0 do [[:w :x 1]]", "1 do [[:w :x 2]]", "2 do [[:r :x 2]]", "3 do [[:r :x 1]]")),
          entry(
              AnomalyKind.G0,
              List.of(
                  "0 do [[:append :x 1] [:append :y 1]]",
                  "1 do [[:append :x 2] [:append :y 2]]",
                  "2 do [[:r :x [1 2]]]",
                  "2 do [[:r :y [2 1]]]")),
          entry(
              AnomalyKind.INCOMPATIBLE_ORDER,
              List.of(
                  "0 do [[:append :x 1]]",
                  "1 do [[:append :x 2]]",
                  "2 do [[:r :x [1]]]",
                  "2 do [[:r :x [2]]]")),
          entry(AnomalyKind.GARBAGE_READ, List.of("0 do [[:append :x 1]]", "1 do [[:r :x [7]]]")),
          entry(
              AnomalyKind.DIRTY_UPDATE,
              List.of(
                  "0 invoke [[:append :x 1]]",
                  "0 fail [[:append :x 1]]",
                  "1 do [[:append :x 2]]",
                  "2 do [[:r :x [1 2]]]")),
          entry(
              AnomalyKind.G1A,
              List.of("0 invoke [[:w :x 1]]", "0 fail [[:w :x 1]]", "1 do [[:r :x 1]]")),
          entry(AnomalyKind.G1B, List.of("0 do [[:w :x 1] [:w :x 2]]", "1 do [[:r :x 1]]")),
          entry(AnomalyKind.G1C, List.of("0 do [[:r :x 1] [:w :x 1]]")),
          entry(AnomalyKind.INTERNAL, List.of("0 do [[:append :x 1] [:r :x []]]")),
          entry(
              AnomalyKind.LOST_UPDATE,
              List.of(
                  "0 do [[:w :x 1]]", "1 do [[:r :x 1] [:w :x 2]]", "2 do [[:r :x 1] [:w :x 3]]")),
          entry(
              AnomalyKind.G_SINGLE,
              List.of("0 do [[:append :x 1] [:append :y 1]]", "1 do [[:r :x [1]] [:r :y []]]")),
          entry(
              AnomalyKind.G_NONADJACENT,
              List.of(
                  "0 do [[:append :x 1]]",
                  "1 do [[:append :y 1]]",
                  "2 do [[:r :x [1]] [:r :y []]]",
                  "3 do [[:r :x []] [:r :y [1]]]")),
          entry(
              AnomalyKind.G2_ITEM,
              List.of(
                  "0 invoke [[:r :x []] [:append :y 1]]",
                  "1 do [[:r :y []] [:append :x 1]]",
                  "0 ok [[:r :x []] [:append :y 1]]")),
          entry(
              AnomalyKind.NO_SNAPSHOTS,
              List.of(
                  "0 do [[:w :x 1] [:w :y 1]]",
                  "1 do [[:w :x 2] [:w :y 2]]",
                  "2 do [[:r :x 1] [:r :y 2]]")),
          entry(
              AnomalyKind.NO_ORDER,
              List.of(
                  "0 do [[:w :x 1] [:w :y 1]]",
                  "1 invoke [[:r :y 1] [:w :x 2]]",
                  "2 do [[:r :x 1] [:w :y 2]]",
                  "1 ok [[:r :y 1] [:w :x 2]]")),
          entry(
              AnomalyKind.G0_PROCESS,
              List.of("0 do [[:append :x 1]]", "0 do [[:append :x 2]]", "1 do [[:r :x [2 1]]]")),
          entry(AnomalyKind.G1C_PROCESS, List.of("0 do [[:r :x [1]]]", "0 do [[:append :x 1]]")),
          entry(
              AnomalyKind.G_SINGLE_PROCESS, List.of("0 do [[:append :x 1]]", "0 do [[:r :x []]]")),
          entry(
              AnomalyKind.G_NONADJACENT_PROCESS,
              List.of(
                  "0 do [[:append :x 1]]",
                  "1 do [[:append :y 1]]",
                  "0 do [[:r :y []]]",
                  "1 do [[:r :x []]]")),
          entry(
              AnomalyKind.NO_SNAPSHOTS_PROCESS,
              List.of("0 do [[:w :x 1]]", "0 do [[:w :x 2]]", "0 do [[:r :x 1]]")),
          entry(
              AnomalyKind.G2_ITEM_PROCESS,
              List.of(
                  "1 invoke [[:r :y []] [:append :x 1]]",
                  "0 do [[:append :y 1]]",
                  "0 do [[:r :x []]]",
                  "1 ok [[:r :y []] [:append :x 1]]")),
          entry(
              AnomalyKind.NO_ORDER_PROCESS,
              List.of(
                  "0 do [[:w :x 1]]",
                  "0 do [[:w :y 1]]",
                  "1 invoke [[:r :y 1] [:w :x 2]]",
                  "0 do [[:r :x 1] [:w :y 2]]",
                  "1 ok [[:r :y 1] [:w :x 2]]")),
          entry(
              AnomalyKind.G0_REALTIME,
              List.of("0 do [[:append :x 1]]", "1 do [[:append :x 2]]", "2 do [[:r :x [2 1]]]")),
          entry(AnomalyKind.G1C_REALTIME, List.of("0 do [[:r :x [1]]]", "1 do [[:append :x 1]]")),
          entry(
              AnomalyKind.G_SINGLE_REALTIME, List.of("0 do [[:append :x 1]]", "1 do [[:r :x []]]")),
          entry(
              AnomalyKind.G_NONADJACENT_REALTIME,
              List.of(
                  "1 invoke [[:append :y 1]]",
                  "3 invoke [[:r :y [1]] [:r :x []]]",
                  "0 do [[:append :x 1]]",
                  "2 do [[:r :y []]]",
                  "1 ok [[:append :y 1]]",
                  "3 ok [[:r :y [1]] [:r :x []]]")),
          entry(
              AnomalyKind.NO_SNAPSHOTS_REALTIME,
              List.of("0 do [[:w :x 1]]", "1 do [[:w :x 2]]", "2 do [[:r :x 1]]")),
          entry(
              AnomalyKind.G2_ITEM_REALTIME,
              List.of(
                  "2 invoke [[:r :y []] [:append :x 1]]",
                  "0 do [[:append :y 1]]",
                  "1 do [[:r :x []]]",
                  "2 ok [[:r :y []] [:append :x 1]]")),
          entry(
              AnomalyKind.NO_ORDER_REALTIME,
              List.of(
                  "0 do [[:w :x 1]]",
                  "1 do [[:w :y 1]]",
                  "2 invoke [[:r :y 1] [:w :x 2]]",
                  "3 do [[:r :x 1] [:w :y 2]]",
                  "2 ok [[:r :y 1] [:w :x 2]]")));

  @Test
  void everyLevelHasARowWithASource() throws IOException {
    assertThat(rows()).hasSize(Level.values().length);
    for (String[] row : rows()) {
      assertThat(row[CELLS - 1]).as(row[1]).containsPattern("[12]\\d{3}");
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("kinds")
  void aLevelForbidsWhatItsRowSays(AnomalyKind kind) throws IOException {
    Map<Level, Set<String>> forbidden = forbidden();
    SoftAssertions softly = new SoftAssertions();
    boolean met = false;
    for (Level level : Level.values()) {
      Judgement judgement = judge(kind, level);
      boolean expected = forbidden.getOrDefault(level, Set.of()).contains(kind.word());
      softly
          .assertThat(judgement.ruling())
          .as(level.word() + ": " + judgement.explanation())
          .isEqualTo(expected ? Ruling.INVALID : Ruling.VALID);
      softly.assertThat(kind.ruledOut().contains(level)).as(level.word()).isEqualTo(expected);
      met |= judgement.counts().containsKey(kind);
    }
    softly.assertThat(met).as("planted").isTrue();
    softly.assertAll();
  }

  static Stream<AnomalyKind> kinds() {
    return Arrays.stream(AnomalyKind.values()).filter(kind -> !kind.ruledOut().isEmpty());
  }

  private static Judgement judge(AnomalyKind kind, Level level) {
    List<String> lines = PLANTED.getOrDefault(kind, List.of());
    History history = Script.of(lines.toArray(String[]::new));
    boolean lists = lines.stream().anyMatch(line -> line.contains(":append"));
    Terms terms = Terms.DEFAULT.withLevel(level);
    return Transactions.check(
        history,
        lists ? Workload.LIST_APPEND : Workload.RW_REGISTER,
        kind == AnomalyKind.CYCLIC_VERSIONS ? terms.withKeyOrder(KeyOrder.LINEARIZABLE) : terms,
        AMPLE);
  }

  /** What each level forbids by itself and by what it promises besides; weak levels come first. */
  private static Map<Level, Set<String>> forbidden() throws IOException {
    Map<Level, Set<String>> forbidden = new EnumMap<>(Level.class);
    for (String[] row : rows()) {
      Set<String> words = new HashSet<>(words(row[3]));
      for (String weaker : words(row[2])) {
        Level level = Level.named(weaker);
        assertThat(level).as(weaker).isNotNull();
        words.addAll(forbidden.getOrDefault(level, Set.of()));
      }
      forbidden.put(Level.named(words(row[1]).getFirst()), words);
    }
    return forbidden;
  }

  private static List<String> words(String cell) {
    return Arrays.stream(cell.split(","))
        .map(word -> word.replace("`", "").strip())
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /** The cells of the table's rows: first comes an empty one, then the level. */
  private static List<String[]> rows() throws IOException {
    Path root = Path.of(Objects.requireNonNullElse(System.getProperty("quorate.root"), ".."));
    Set<String> levels = new HashSet<>(Level.names());
    return Files.readAllLines(root.resolve("docs/reference/levels.md")).stream()
        .filter(line -> line.startsWith("| `"))
        .map(line -> line.split("\\|"))
        .filter(cells -> cells.length == CELLS && levels.contains(words(cells[1]).getFirst()))
        .toList();
  }
}
