package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Link;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.plan.FlowBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names that look like numbers, like words of flows, or like each other. */
final class NodeNamesTest {

  private static Fabric row(String a, String b, String c, String client, String server) {
    String text =
        """
        fabric: row
        switches: [%1$s, %2$s, %3$s]
        hosts: [{client: %4$s, on: %1$s}, {service-host: %5$s, on: %3$s}]
        links: [{between: [%1$s, %2$s]}, {between: [%2$s, %3$s]}]
        paxos: {members: [%1$s, %2$s, %3$s]}
        """
            .formatted(a, b, c, client, server);
    return FabricFile.parse(new TextFile("row.yaml", text));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, 100, 0, 0_0_1",
    "1-2, 1, 2-1, 10.0.0.2, 1e3",
    "drop, controller, paxos, all, LOCAL",
    "s1, S1, a+b@c=d, Zürich, _x~y^z"
  })
  void aFabricRunsAndItsFilesAreReadAgain(
      String a, String b, String c, String client, String server) {
    Fabric fabric = row(a, b, c, client, server);
    Story story =
        scenario(fabric)
            .asking("clients=1,think=10ms")
            .lasting("0.1s")
            .at("10ms", "link-down: " + c + "-" + b, "for: 5ms")
            .at("30ms", "pause: " + server, "for: 5ms")
            .at("50ms", "frames: {link: %s-%s, drop: [%1$s/1]}".formatted(client, a));
    FaultSchedule faults = story.scenario().faults();

    assertThat(story.isFine().count(Figure.FAULTS)).isEqualTo(3);
    assertThat(FabricFile.parse(new TextFile("saved", FabricFile.write(fabric)))).isEqualTo(fabric);
    assertThat(FaultFile.parse(new TextFile("saved", FaultFile.write(faults)), fabric))
        .isEqualTo(faults);

    Switch first = fabric.switches().getFirst();
    Names names = new FlowBook(fabric).names(first);
    String named = "dl_src=\"%s\",actions=output:\"%s\"".formatted(client, b);
    Flow flow = FlowSyntax.flow(named, names);
    assertThat(flow.text(Names.NONE)).endsWith("actions=output:1");
    assertThat(FlowSyntax.flow(flow.text(names), names)).isEqualTo(flow);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"New York", "St. John's, \"NL\"", "../a #: {x} [y] | %s \\", "=1 <b>", "-"})
  void aSwitchMayHaveAnyName(String name) {
    String quoted = NodeNames.yaml(name);
    Fabric fabric = row("a", quoted, "c", "x", "h");
    Story story =
        scenario(fabric)
            .asking("clients=1,think=10ms")
            .lasting("0.1s")
            .at("10ms", "link-down: " + NodeNames.yaml("a-" + name), "for: 5ms")
            .at("30ms", "isolate: " + quoted, "for: 5ms")
            .at("50ms", "slow-disk: {on: %s, times: 2}".formatted(quoted), "for: 5ms");
    FaultSchedule faults = story.scenario().faults();
    Names names = new FlowBook(fabric).names(fabric.switches().getFirst());

    assertThat(story.isFine().count(Figure.FAULTS)).isEqualTo(3);
    assertThat(FabricFile.parse(new TextFile("saved", FabricFile.write(fabric)))).isEqualTo(fabric);
    assertThat(FaultFile.parse(new TextFile("saved", FaultFile.write(faults)), fabric))
        .isEqualTo(faults);
    assertThat(FlowSyntax.flow("actions=output:" + Names.written(name), names).text(Names.NONE))
        .endsWith("output:1");
    assertThat(NodeNames.word(name)).matches("\\w+~[0-9a-f]{8}");
  }

  @Test
  void theRequestsOfAClientWithAnUmlautAreServed() {
    Story story = scenario(row("a", "b", "c", "Zürich", "h")).lasting("0.1s");
    RunResult run = story.isFine();

    assertThat(run.count(Figure.ANSWERED)).isPositive();
    assertThat(run.measurement(story.scenario()).refused()).isZero();
  }

  @Test
  void aBareNumberInAFlowIsAPortNumber() {
    Fabric fabric = row("1", "2", "3", "c", "h");
    Names names = new FlowBook(fabric).names(fabric.switches().getFirst());

    assertThat(FlowSyntax.flow("actions=output:2", names).text(names)).endsWith("output:c");
    assertThat(FlowSyntax.flow("actions=output:1", names).text(names)).endsWith("output:\"2\"");
  }

  @Test
  void aSavedFileQuotesWhatOtherReadersTakeForANumber() {
    assertThat(FabricFile.write(row("0_1", "s2", "007", "c", "h")))
        .contains("members: [\"0_1\", s2, \"007\"]", "between: [\"0_1\", s2]", "on: \"007\"");
  }

  @Test
  void linksWhoseEndsJoinToOneNameAreNumbered() {
    assertThat(row("a", "b-c", "c", "x", "a-b").links())
        .extracting(Link::name)
        .containsExactly("a-b-c", "b-c-c", "x-a", "a-b-c.2");
  }
}
