package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.cause.CauseText;
import io.quorate.fabric.cause.ViolationFile;
import io.quorate.fixture.Timelines;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.example.Raft;
import io.quorate.testkit.example.Stock;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed trial tells its story. */
final class ExplainedTrialTest {

  @TempDir Path runs;

  private Trial quick(Trial trial) {
    return trial.named("case").runs(1).keptIn(runs).shrinking(Duration.ZERO);
  }

  private Trial raft(Comparator<Raft.LogEnd> better) throws URISyntaxException {
    Path faults =
        Path.of(Objects.requireNonNull(getClass().getResource("stale-leader.yaml")).toURI());
    return quick(Trial.protocol(() -> new Raft(better)))
        .on("wan-three")
        .faults(faults)
        .longestRun(Duration.ofMillis(1_100));
  }

  private String story() {
    return String.join("\n", CauseText.of(runs.resolve("case-1")).steps());
  }

  @Test
  void raftSurvivesAStaleLeader() throws URISyntaxException {
    assertThat(raft(Raft.UP_TO_DATE).check().answered()).isPositive();
  }

  @Tag("slow")
  @Test
  void theStoryOfARaftThatVotesByLengthShowsTheVote() throws URISyntaxException, IOException {
    Path page = runs.resolve("case-1/view.html");

    assertThatThrownBy(raft(Comparator.comparingInt(Raft.LogEnd::length))::check)
        .hasMessageContainingAll("It has gone wrong by", "Broken rule: agreement", page.toString());

    assertThat(page).isNotEmptyFile();
    Path file = runs.resolve("case-1/violation.json");
    ViolationFile violation = JsonRecords.of(ViolationFile.class, JsonText.read(file));
    assertThat(violation.members()).hasSize(2);
    assertThat(violation.slots()).hasSize(1);
    assertThat(violation.requests()).isNotEmpty();
    assertThat(story())
        .containsPattern(
            "S3 receives RequestVote \\[[^]]*last term 1] from S1; it [^\\n]*last term 2\\)"
                + "[^\\n]* sends Vote")
        .containsSubsequence("Fault: partition", "S2 crashes.", "it becomes leader");
  }

  /** Member 1 sends three frames to member 2, which throws when it has got two. */
  @SuppressWarnings("NullAway.Init") // The trial calls start first.
  private static final class Fragile implements OrderingProtocol {
    private ProtocolNode node;
    private int ticks;
    private int frames;

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
    }

    @Override
    public void tick() {
      if (node.id() == 1 && ++ticks % 10 == 0 && ticks <= 30) {
        node.send(2, new byte[ticks / 10]);
      }
    }

    @Override
    public void receive(int from, byte[] frame) {
      if (from == 1) {
        node.save(frame);
        assertThat(++frames).isLessThan(2);
      }
    }
  }

  @Test
  void theStoryShowsWhatBecameOfAMessage() throws IOException {
    Path faults =
        Files.writeString(
            runs.resolve("faults.yaml"),
            """
            faults:
              - {at: 1ms, for: 14ms, messages: {drop: 1, from: S1, to: S2}}
              - {at: 15ms, for: 35ms, messages: {hold: 1, from: S1, to: S2}}
            """);

    assertThatThrownBy(quick(Trial.protocol(Fragile::new)).faults(faults)::check)
        .hasMessageContaining("0.050001 s: S2 receives 2 bytes from S1 (held back by a fault)");

    assertThat(Timelines.text(runs.resolve("case-1")).lines())
        .filteredOn(line -> line.contains("\"text\":\"1 bytes") && !line.contains("\"send\""))
        .singleElement(STRING)
        .contains("\"drop\"", "dropped by a fault");
  }

  @Test
  void theStoryOfAHistoryEndsWithTheRefusedOperation() {
    Trial trial =
        quick(Trial.service(() -> new TrialTest.Careless(5)))
            .withoutFaults()
            .longestRun(Duration.ofMillis(50))
            .model(0L, TrialTest::next);

    assertThatThrownBy(trial::check).hasMessageContaining("Broken rule: linearizability");

    assertThat(story())
        .containsSubsequence(
            "\"4\". The model's state is then 4.", "\"4\". The model refuses this");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "wan-three-kv"})
  void aServiceThatThrowsIsToldByItsRequestsAndItsOwnFrames(String fabric) {
    class Shelf implements TextService {
      private final List<String> places = Arrays.asList("", "");
      private int used;

      @Override
      public String answer(String request) {
        places.set(used++, request);
        return "ok";
      }
    }
    Trial trial =
        quick(Trial.service(Shelf::new))
            .on(fabric)
            .withoutFaults()
            .requests(List.of("a", "b", "c"));

    assertThatThrownBy(trial::check)
        .hasCauseInstanceOf(IndexOutOfBoundsException.class)
        .message()
        .containsSubsequence(
            "your service threw",
            "on the request \"c\", at ",
            "Shelf.answer(",
            "\"a\" → \"ok\"",
            "\"b\" → \"ok\"",
            "\"c\". The service fails here")
        .doesNotContain("nothing is thrown", "OwnService", "FirstException", "LEARN", "ballot");
  }

  @Test
  void requestsThatRanOneAfterTheOtherAreToldInThatOrderAndByOneName() {
    Trial trial =
        quick(Trial.service(() -> new TrialTest.Careless(9)))
            .withoutFaults()
            .requests(Collections.nCopies(9, "next"))
            .model(0L, TrialTest::next);

    assertThatThrownBy(trial::check).message().doesNotContain("process ", "out of order");

    assertThat(
            Pattern.compile("Request \\S+ 1 in slot (\\d)")
                .matcher(story())
                .results()
                .map(each -> each.group(1)))
        .hasSizeGreaterThan(5)
        .isSorted();
  }

  @Test
  void theFirstWrongReplyOfTheLogIsBlamedAmongConcurrentRequests() {
    class Total implements TextService {
      private int total;

      @Override
      public String answer(String request) {
        total += request.equals("add") ? total == 40 ? 2 : 1 : 0;
        return Integer.toString(total);
      }
    }
    Trial trial =
        quick(Trial.service(Total::new))
            .withoutFaults()
            .requests(random -> random.nextBoolean() ? "add" : "get")
            .model(
                0,
                (total, request) ->
                    request.equals("add")
                        ? new Step<>(total + 1, "" + (total + 1))
                        : new Step<>(total, "" + total));

    assertThatThrownBy(trial::check).hasMessageContaining("the model refuses the answer to");

    assertThat(story())
        .endsWith(
            "\"add\" → \"42\". The model refuses this in state 40: the right answer is \"41\".");
    assertThat(
            Pattern.compile("in slot (\\d+)")
                .matcher(story())
                .results()
                .map(each -> Integer.valueOf(each.group(1))))
        .isSorted();
  }

  @Tag("slow")
  @Test
  void theStoryOfNodesShowsCommandsAndRestores() {
    class Forgetful extends Stock {
      @Override
      public byte[] snapshot() {
        return new byte[Long.BYTES];
      }
    }
    NodeTrial trial =
        NodeTrial.of(Forgetful::new)
            .named("case")
            .commands(_ -> "7")
            .runs(1)
            .longestRun(Duration.ofMillis(200))
            .keptIn(runs)
            .shrinking(Duration.ZERO);

    assertThatThrownBy(trial::check).hasMessageContaining("Broken rule: restored copies are equal");

    assertThat(story()).containsSubsequence("applies command", "restored the snapshot");
  }

  /** Crashes in its third tick, and cannot say anything about itself. */
  private static final class Speechless implements OrderingProtocol {
    private int ticks;

    @Override
    public void start(ProtocolNode node, List<byte[]> saved) {
      node.send(1, new byte[1]);
    }

    @Override
    public void receive(int from, byte[] frame) {}

    @Override
    public void tick() {
      if (++ticks == 3) {
        throw new IllegalStateException("the real bug");
      }
    }

    @Override
    public String describe(byte[] frame) {
      throw new UnsupportedOperationException("no description");
    }

    @Override
    public String state() {
      throw new UnsupportedOperationException("no state");
    }
  }

  @Test
  void anExceptionInALabelDoesNotReplaceTheFailure() {
    assertThatThrownBy(quick(Trial.protocol(Speechless::new)).withoutFaults()::check)
        .hasMessageContaining("the real bug");

    assertThat(story()).contains("no description", "no state");
    assertThat(story().lines().toList().getFirst()).contains("the real bug");
  }
}
