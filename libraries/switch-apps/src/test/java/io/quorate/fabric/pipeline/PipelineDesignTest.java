package io.quorate.fabric.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.apps.ClassifierApp;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.PaxosApps;
import io.quorate.fabric.plan.Routes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pipelines are sound, and what is told of those that are not. */
final class PipelineDesignTest {
  private static final String CHECK =
      "check indentation, colons, brackets and quotes here and just above";

  /** As a user once noted it, placeholders and slips included. */
  private static final String NOTED =
      """
        susan:
          table: 0
          terminates: false
          config:
             key1: value1
             key2: value2
             -
             -
          goto:
            - L2
            - DNAT
            - VLAN
        L2:
          table: 13
          terminates: true
          config:
            key1: value1
            -
         goto:
            - ARP
            - L3
        L3:
          table: 17
          terminates: true
          config:
              key1: value1
              -
        VLAN:
          table: 12
          terminates: true
          config:
              key1: value1
              -
        DNAT:
          table: 15
          terminates: false
          config:
            key1: value1
            -
          goto:
            - l3
        ARP:
          table: 16
          terminates: true
          config:
            key1: value1
            -
      """;

  private static final String CLEAN =
      NOTED
          .replaceAll("(?m)^ +(-|key\\d: value\\d)\\n", "")
          .replace("   goto:\n      - ARP", "    goto:\n      - ARP")
          .replace("- l3", "- L3");

  private static PipelineDesign design(String text) {
    TextFile file = TextFile.of("x.yaml", text.getBytes(StandardCharsets.UTF_8));
    PipelineDesign design = FabricFile.pipeline(file).design();
    var _ = PaxosApps.addTo(SwitchApps.shipped()).load(design);
    return design;
  }

  private static void assertRefused(String text, String line) {
    assertThatThrownBy(() -> design(text)).isInstanceOf(BadFile.class).hasMessage(line);
  }

  private static String tables(PipelineDesign design) {
    return design.apps().stream()
        .map(each -> each.name() + " " + each.table())
        .collect(Collectors.joining(", "));
  }

  @Test
  void theNotedExample() {
    PipelineDesign design = design(CLEAN);

    assertThat(tables(design)).isEqualTo("susan 0, VLAN 12, L2 13, DNAT 15, ARP 16, L3 17");
    assertThat(design.app("susan").gotos()).containsExactly("L2", "DNAT", "VLAN");
    assertThat(design.app("DNAT").terminates()).isFalse();
    assertThat(design.app("L2").terminates()).isTrue();
    assertThat(design.warnings()).isEmpty();
    assertThat(PaxosApps.addTo(SwitchApps.shipped()).load(design).code(design.app("susan")))
        .isInstanceOf(ClassifierApp.class);
  }

  @Test
  void whatMustBeFilledInOrMendedThere() {
    assertRefused(
        NOTED,
        "x.yaml:7:8: not YAML: while parsing a block mapping, expected <block end>, but found '-'; "
            + CHECK);
    String filled = NOTED.replaceAll("(?m)^ +-\\n", "");
    assertRefused(
        filled,
        "x.yaml:16:4: not YAML: while parsing a block mapping, expected <block end>, but found '<block mapping start>'; "
            + CHECK);
    String indented = filled.replace("   goto:\n      - ARP", "    goto:\n      - ARP");
    assertRefused(
        indented,
        "x.yaml:35:9: \"DNAT\" leads to \"l3\", but no app has that name; did you mean \"L3\"?");
    assertRefused(
        indented.replace("- l3", "- L3"),
        "x.yaml:5:8: \"key1\" is a placeholder; remove it: classifier has no settings");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "table: | Table:",
        "table: | TABLE:",
        "goto: | Goto:",
        "terminates: false | terminates: No",
        "table: 13 | table: '13'",
        "table: 13 | table: \"13\"",
        "- L2 | - 'L2'",
        "L2: | 'L2':",
        "VLAN: | VLAN :",
        "susan: | susan:   # begins",
        "config: | config: {}",
      })
  void asPeopleTypeIt(String clean, String typed) {
    assertThat(CLEAN).contains(clean);
    assertThat(design(CLEAN.replace(clean, typed))).isEqualTo(design(CLEAN));
  }

  @Test
  void inAnotherForm() {
    PipelineDesign clean = design(CLEAN);

    assertThat(
            design(
                CLEAN.replaceFirst("goto:\n +- L2\n +- DNAT\n +- VLAN", "goto: [L2, DNAT, VLAN]")))
        .isEqualTo(clean);
    assertThat(design(CLEAN.replace("goto:\n      - L3", "goto: L3"))).isEqualTo(clean);
    assertThat(design("pipeline:\n" + CLEAN)).isEqualTo(clean);
    assertRefused(
        CLEAN.replace("goto:\n      - L3", "goto: L2, L3"),
        "x.yaml:28:11: \"L2, L3\" is read as one name; write several apps as [L2, L3]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // A circle.
        """
        classifier: {table: 0, goto: L2}
        L2: {table: 10, goto: L3}
        L3: {table: 20, goto: ARP}
        ARP: {table: 30, goto: L2}
        = x.yaml:4:24: "ARP" goes back to "L2", which is a cycle: L2 → L3 → ARP → L2; remove one of these gotos
        """,
        """
        classifier: {goto: L2}
        L2: {goto: [ARP, L2]}
        ARP:
        = x.yaml:2:18: "L2" leads to itself, which is a cycle; remove that edge
        """,
        // A goto downwards.
        """
        classifier: {table: 0, goto: L3}
        L3: {table: 20, goto: L2}
        L2: {table: 10}
        = x.yaml:2:23: "L3" (table 20) goes to "L2" (table 10), but a goto must lead to a higher table; change the tables, or write it under "lookup", which returns
        """,
        // Second roots.
        """
        classifier: {table: 0, goto: L2}
        L2: {table: 0}
        = x.yaml:2:13: a second root: "L2" has table 0, where all packets begin, and so does "classifier" on line 1; give one of them a higher table, and add a goto to it
        """,
        """
        classifier: {table: 1, goto: L2}
        L2: {table: 2}
        = x.yaml:1:21: no app has table 0, where all packets begin; give it to one, such as "classifier"
        """,
        """
        classifier: {table: 0, goto: [L2, ARP]}
        L2: {table: 2}
        ARP: {table: 2}
        = x.yaml:3:14: table 2 already belongs to "L2" on line 2; give each app its own table
        """,
        // An unknown app.
        """
        classifier: {table: 0, goto: L22}
        L22:
        = x.yaml:2:1: there is no app "L22"; did you mean "L2"? Or add its "kind:" or "jar:"
        """,
        """
        classifier: {table: 0, goto: first}
        first: {kind: VLNA}
        = x.yaml:2:15: there is no app "VLNA"; did you mean "VLAN"?
        """,
        // Dead ends.
        """
        classifier: {table: 0, goto: L2}
        L2: {terminates: no}
        = x.yaml:2:1: "L2" is a dead end: it neither terminates nor has a goto; add one, like "goto: L2", or write "terminates: yes"
        """,
        """
        classifier: {table: 0}
        = x.yaml:1:1: "classifier" cannot terminate: a classifier passes packets on; add a goto, like "goto: L2"
        """,
        // An unknown goto.
        """
        classifier: {goto: [VLAM]}
        VLAN:
        = x.yaml:1:21: "classifier" leads to "VLAM", but no app has that name; did you mean "VLAN"?
        """,
        """
        classifier: {goto: 13}
        L2: {table: 13}
        = x.yaml:1:20: "13" is a table number, but an edge must name an app; write L2
        """,
        // Look-ups that do not lead down.
        """
        classifier: {goto: L2}
        L2: {goto: L3, lookup: L3}
        L3:
        = x.yaml:2:24: "L2" looks up in "L3", which comes after it: L2 → L3; look up only in lower tables, or write it under "goto"
        """,
        """
        classifier: {table: 0, goto: [L2, L3]}
        L2: {table: 2, lookup: L3}
        L3: {table: 3}
        = x.yaml:2:24: "L2" (table 2) looks up in "L3" (table 3), which is not lower; write it under "goto", or change the tables
        """,
        // What stands in the wrong place.
        """
        classifier:
          table: 0
        goto: L2
        L2:
        = x.yaml:3:1: "goto" is a key of an app, but is indented like an app; indent it below the app that it belongs to
        """,
        """
        classifier:
          config:
            goto: L2
        L2:
        = x.yaml:3:5: "goto" is a key of the app, but is inside its config; indent it like "config"
        """,
        """
        classifier: {goto: L2}
        L2: {config: {adresses: 5}}
        = x.yaml:2:15: unknown key "adresses" in the config of "L2"; did you mean "addresses"?
        """,
        """
        classifier: {goto: L2}
        L2:
        l2:
        = x.yaml:3:1: the app on line 2 is also called "L2"; give this one a name that differs in more than case
        """,
        """
        classifier: {table: 254}
        = x.yaml:1:21: "254" is out of range; write a value from 0 to 253
        """,
        """
        classifier: {table: first}
        = x.yaml:1:21: "first" is not a table number; write one from 0 to 253
        """,
        """
        classifier:
          table: 0
            goto: L2
        L2:
        = x.yaml:3:9: not YAML: mapping values are not allowed here; check indentation, colons, brackets and quotes here and just above
        """,
        """
        classifier:
          goto:
            - L2
          - L3
        L2:
        = x.yaml:4:3: not YAML: while parsing a block mapping, expected <block end>, but found '-'; check indentation, colons, brackets and quotes here and just above
        """,
        """
        classifier:
          table: 0
          ...
          goto: L2
        = x.yaml:4:3: not YAML: while scanning a simple key, could not find expected ':'; check indentation, colons, brackets and quotes here and just above
        """,
        """
        Our pipeline:
        classifier:
        = x.yaml:1:1: "Our pipeline" is not a valid app name; write # before a title
        """,
        """
        {}
        = x.yaml:1:1: the pipeline has no apps; add, for example, "classifier: {table: 0, goto: L2}"
        """,
      })
  void aWrongOne(String example) {
    String[] parts = example.split("\n= ", -1);
    assertRefused(parts[0] + "\n", parts[1].strip());
  }

  @Test
  void anAppToWhichNobodyLeadsIsAWarning() {
    PipelineDesign design =
        design("classifier: {goto: L2}\nL2: {lookup: ARP}\nL3:\n  terminates: yes\nARP:\n");

    assertThat(design.warnings())
        .containsExactly(
            "x.yaml:3:1: no app leads to \"L3\"; add it to the goto of an app, or remove it");
  }

  private static final String OPEN =
      """
      classifier: {goto: VLAN}
      VLAN: {goto: [DHCP, DNAT]}
      DHCP: {goto: L2}
      DNAT: {goto: L2}
      L2: {terminates: yes, goto: [ARP, L3]}
      ARP:
      L3: {lookup: L2}
      """;

  @Test
  void tablesThatAreLeftOutAreGivenWithGaps() {
    PipelineDesign design = design(OPEN.replace("VLAN: {", "VLAN: {terminates: no, "));

    assertThat(tables(design))
        .isEqualTo("classifier 0, VLAN 10, DHCP 20, DNAT 30, L2 40, ARP 50, L3 60");
    assertThat(design.givenTables()).hasSize(7);
    assertThat(design(CLEAN).givenTables()).isEmpty();
  }

  @Test
  void aNewAppMovesNoOther() {
    SequencedMap<String, Integer> kept = design(OPEN).givenTables();
    String more = OPEN.replace("DHCP: {goto: L2}", "DHCP: {goto: own}\nown: {kind: L3, goto: L2}");

    PipelineDesign inserted = design(more).keeping(kept);
    assertThat(tables(inserted))
        .isEqualTo("classifier 0, VLAN 10, DHCP 20, own 29, DNAT 30, L2 40, ARP 50, L3 60")
        .as("for comparison")
        .isNotEqualTo(tables(design(more)));

    PipelineDesign before = design("first: {kind: susan, goto: classifier}\n" + OPEN).keeping(kept);
    assertThat(tables(before))
        .as("packets begin in table 0, so one must make room")
        .isEqualTo("first 0, classifier 5, VLAN 10, DHCP 20, DNAT 30, L2 40, ARP 50, L3 60");
  }

  @Test
  void waysThatWereTurnedRoundMoveWhoeverIsInTheWay() {
    SequencedMap<String, Integer> kept = new LinkedHashMap<>();
    kept.put("classifier", 0);
    kept.put("L3", 10);
    kept.put("L2", 20);
    kept.put("gone", 30);

    assertThat(tables(design("classifier: {goto: L2}\nL2: {goto: L3}\nL3:\n").keeping(kept)))
        .isEqualTo("classifier 0, L2 20, L3 40");
  }

  @Test
  void writtenTablesLeaveRoomForTheOthers() {
    assertThat(
            tables(
                design(
                    """
                    classifier: {goto: a}
                    a: {kind: L2, goto: b}
                    b: {kind: L2, goto: c}
                    c: {kind: L2, goto: L3}
                    L3: {table: 4}
                    """)))
        .isEqualTo("classifier 0, a 1, b 2, c 3, L3 4");
    assertRefused(
        "classifier: {goto: L2}\nL2: {goto: L3}\nL3: {table: 1}\n",
        "x.yaml:2:1: no table is free for \"L2\" after table 0; write \"table:\" for the apps"
            + " around it, leaving a larger gap");
  }

  @Test
  void asManyAppsAsASwitchHasTables() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 253; i++) {
      text.append("a%d: {kind: L2, goto: [a%d%s]}%n".formatted(i, i + 1, i < 252 ? ", a253" : ""));
    }
    PipelineDesign design = design(text + "a253: {kind: L3, lookup: a0}\n");

    assertThat(design.apps()).extracting(App::table).startsWith(0, 1, 2).endsWith(252, 253);
    assertThat(PipelinePicture.svg(design)).hasSizeBetween(50_000, 500_000);
    assertThatThrownBy(() -> design(text + "a253:\na254:\n"))
        .hasMessage("x.yaml:1:1: 255 apps; a switch has 254 tables for them");
  }

  @Test
  void aFabricFileKeepsItsPipeline() {
    Path root = Path.of(System.getProperty("quorate.root", ".."));
    Fabric plain = FabricFile.read(root.resolve("fabrics/wan-three.yaml"));
    PipelineDesign design =
        PipelineFile.parse(
                new TextFile(
                    "x.yaml",
                    """
                    classifier: {goto: L2, terminates: no, jar: "it's, {a}.jar"}
                    L2:
                      config: {addresses: 10 to 20, forget: ["5s", 'a "b"', {c: , d: 1}, "\\u201c \\\\ \\ud83d"]}
                    """))
            .design();

    Fabric fabric = plain.with(design);
    Fabric readBack = FabricFile.parse(new TextFile("y.yaml", FabricFile.write(fabric)));
    assertThat(readBack).isEqualTo(fabric).isNotEqualTo(plain);
    assertThat(readBack.apps()).isEqualTo(design);
    assertThat(readBack.perService().getFirst().renumbered(1, 2).pipeline()).isEqualTo(design);
    assertThat(plain.pipeline()).isNull();
    assertThat(plain.apps().apps())
        .extracting(App::kind)
        .containsExactly("admission", "ordering", "forwarding");
    assertThat(FabricFile.pipeline(new TextFile("y.yaml", FabricFile.write(fabric))).design())
        .isEqualTo(design);
  }

  /** What is said of fabrics without a pipeline is what their switches are told. */
  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "two-groups", "leaf-spine-five-kv"})
  void theTablesOfPaxosAreAsTheFlowsHaveThem(String name) {
    Path root = Path.of(System.getProperty("quorate.root", ".."));
    Fabric fabric = FabricFile.read(root.resolve("fabrics/" + name + ".yaml"));
    FlowBook book = new FlowBook(fabric);
    SortedSet<String> ways = new TreeSet<>();
    for (Switch each : fabric.switches()) {
      List<Integer> nobody = fabric.perService().stream().map(_ -> 2).toList();
      for (Flow flow : book.all(each, nobody, new Routes(fabric, _ -> true)).flows()) {
        Matcher way = Pattern.compile("table=(\\d+).*goto_table:(\\d+)").matcher(flow.toString());
        if (way.find()) {
          ways.add(way.group(1) + " " + way.group(2));
        }
      }
    }

    PipelineDesign design = fabric.apps();
    assertThat(ways)
        .containsExactlyElementsOf(
            design.apps().stream()
                .flatMap(app ->
                    app.gotos().stream().map(to -> app.table() + " " + design.app(to).table()))
                .toList());
  }

  @Test
  void inCode() {
    PipelineSource source =
        PipelineDesign.builder()
            .app("susan", app -> app.table(0).goTo("L2"))
            .app("L2", app -> app.table(16).set("addresses", "1000"));

    assertThat(source.design())
        .isEqualTo(
            design("susan: {table: 0, goto: L2}\nL2: {table: 16, config: {addresses: 1000}}\n"));
    assertThatThrownBy(() -> PipelineDesign.builder().app("L2", app -> app.goTo("L4")).design())
        .isInstanceOf(BadFile.class)
        .hasMessageMatching(
            "PipelineDesignTest.java:\\d+: \"L2\" leads to \"L4\", but no app has that name; .*");
  }
}
