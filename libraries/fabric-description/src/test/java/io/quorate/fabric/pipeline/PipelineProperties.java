package io.quorate.fabric.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.FabricFile;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

/** Whatever is written, it is a sound graph or one line that says what is wrong. */
class PipelineProperties {

  private static final List<String> WORDS =
      List.of(
          "classifier: ",
          "L2: ",
          "L3:\n  ",
          "VLAN",
          "pipeline: ",
          "goto: ",
          "lookup: ",
          "table: ",
          "0",
          "7",
          "254",
          "kind: ",
          "config: ",
          "terminates: ",
          "yes",
          "no",
          "{",
          "}",
          "[",
          "]",
          ", ",
          "\n",
          "  ",
          "- ",
          "&a ",
          "*a ",
          "!x ",
          "\t",
          "\"",
          "'",
          ": ",
          "key1: value1",
          "-\n",
          "\u2028",
          "fabric: x\n",
          "switches: ");

  @Property(seed = "1")
  void anyBytes(@ForAll @Size(max = 200) byte[] bytes) {
    judge(bytes);
  }

  @Property(seed = "1")
  void wordsInAnyOrder(@ForAll long seed) {
    Random random = new Random(seed);
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(30); i > 0; i--) {
      text.append(WORDS.get(random.nextInt(WORDS.size())));
    }
    judge(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Most of these are drawn with ways that lead on, so that many of them are sound. */
  @Property(seed = "1")
  void appsWithAnyWays(@ForAll long seed) {
    Random random = new Random(seed);
    judge(drawn(random).getBytes(StandardCharsets.UTF_8));
  }

  @Property(tries = 1, seed = "1")
  void manyOfTheDrawnOnesAreSound() {
    int sound = 0;
    for (int seed = 0; seed < 500; seed++) {
      if (judge(drawn(new Random(seed)).getBytes(StandardCharsets.UTF_8))) {
        sound++;
      }
    }
    assertThat(sound).isBetween(100, 450);
  }

  private static String drawn(Random random) {
    int apps = 1 + random.nextInt(8);
    List<String> lines = new ArrayList<>();
    int table = 0;
    for (int i = 0; i < apps; i++) {
      StringBuilder line = new StringBuilder("a" + i + ": {kind: L2");
      if (random.nextInt(3) == 0) {
        line.append(", table: ").append(random.nextInt(8) == 0 ? random.nextInt(20) : table);
      }
      table += 1 + random.nextInt(6);
      if (random.nextInt(8) == 0) {
        line.append(", terminates: no");
      }
      line.append(", goto: ").append(others(random, i + 1, apps));
      line.append(", lookup: ").append(random.nextInt(3) == 0 ? others(random, 0, i) : "[]");
      lines.add(line.append('}').toString());
    }
    Collections.shuffle(lines, random);
    return String.join("\n", lines);
  }

  /** Some apps from one number to below another, and seldom any. */
  private static List<String> others(Random random, int from, int to) {
    List<String> names = new ArrayList<>();
    for (int i = from; i < to; i++) {
      if (random.nextInt(3) == 0) {
        names.add("a" + i);
      }
    }
    if (random.nextInt(20) == 0) {
      names.add("a" + random.nextInt(9));
    }
    return names;
  }

  private static boolean judge(byte[] bytes) {
    PipelineDesign design;
    try {
      design = FabricFile.pipeline(TextFile.of("x.yaml", bytes)).design();
    } catch (BadFile e) {
      assertThat(e.getMessage()).startsWith("x.yaml").hasSizeLessThan(6_100);
      assertThat(e.getMessage().codePoints().noneMatch(Character::isISOControl)).isTrue();
      assertThat(e.getMessage().lines()).hasSize(1);
      return false;
    }
    assertSound(design);
    assertSound(design.keeping(design.givenTables()));
    assertThat(design.keeping(design.givenTables())).isEqualTo(design);
    return true;
  }

  /** The rules as the page has them, and not as the code does. */
  private static void assertSound(PipelineDesign design) {
    List<App> apps = design.apps();
    assertThat(apps).extracting(App::table).doesNotHaveDuplicates().isSorted().startsWith(0);
    for (App app : apps) {
      assertThat(app.table()).isBetween(0, 253);
      assertThat(app.gotos())
          .allSatisfy(to -> assertThat(design.app(to).table()).isGreaterThan(app.table()));
      assertThat(app.lookups())
          .allSatisfy(to -> assertThat(design.app(to).table()).isLessThan(app.table()));
      assertThat(app.terminates() || !app.gotos().isEmpty()).isTrue();
    }
    long strays =
        apps.stream()
            .skip(1)
            .filter(app ->
                apps.stream()
                    .noneMatch(other ->
                        other.gotos().contains(app.name()) || other.lookups().contains(app.name())))
            .count();
    assertThat(design.warnings()).hasSize((int) strays);
  }
}
