package io.quorate.ovs.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What no real switch can have is told before one is built, all of it, each with its line. */
final class UserFlowCheckTest {

  private static Fabric fabric(String flows) {
    String text =
        """
        fabric: own
        service: {delivery: state machine}
        paxos: {members: [S1, S2, S3]}
        switches: [W, S1, S2, S3]
        hosts: [{client: c1, on: W}]
        links: [{between: [W, S1]}, {between: [S1, S2]}, {between: [S2, S3]}]
        flows: |
        """;
    return FabricFile.parse(new TextFile("own.yaml", text + flows.indent(2)));
  }

  private static List<String> told(String flows) {
    BadFile first =
        assertThatExceptionOfType(BadFile.class)
            .isThrownBy(() -> UserFlowCheck.requireSayable(fabric(flows)))
            .actual();
    return Stream.concat(Stream.of(first), Stream.of(first.getSuppressed()))
        .map(Throwable::getMessage)
        .toList();
  }

  @Test
  void eachEntryThatOpenFlowCannotSayIsTold() {
    assertThat(
            told(
                """
                add-flow S1 priority=1,actions=mod_nw_dst:1.2.3.4,output:1
                add-flow S1 priority=2,ip,actions=mod_nw_dst:1.2.3.4,output:1
                add-flow S2/S3 priority=1,actions=mod_tp_dst:5,output:1
                add-flow S3 priority=2,icmp,actions=run_code:1,run_code:2
                add-group S2 group_id=70,type=select,selection_method=hash,fields(eth_src),bucket=output:1
                """))
        .satisfiesExactly(
            one -> assertThat(one).startsWith("own.yaml:8: ").contains("can write nw_dst only if"),
            one -> assertThat(one).startsWith("own.yaml:10: ").contains("can write tp_dst only if"),
            one -> assertThat(one).startsWith("own.yaml:11: ").contains("runs a second program"),
            one -> assertThat(one).startsWith("own.yaml:12: ").contains("no selection_method"));
  }

  @Test
  void whatCannotBeReadIsToldAsEverywhere() {
    assertThat(
            told(
                """
                add-flow S1 actions=enqueue:1:2
                add-flow S2 actions=group:700
                add-flow S9 actions=drop
                """))
        .satisfiesExactly(
            one ->
                assertThat(one)
                    .startsWith("own.yaml:8: ")
                    .contains("port queues are not supported"),
            one -> assertThat(one).startsWith("own.yaml:9: ").contains("no user-defined group 700"),
            one -> assertThat(one).startsWith("own.yaml:10: ").contains("no switch 'S9'"));
  }

  @Test
  void whatASwitchCanHavePasses() {
    UserFlowCheck.requireSayable(
        fabric(
            """
            add-flow S1 table=0,priority=400,icmp,actions=drop
            add-flow S2 priority=1,actions=strip_vlan,group:70
            add-flow S2 priority=2,actions=meter:3,run_code:1,output:1
            add-group S2 group_id=70,type=all,bucket=output:1
            add-meter S2 meter=3,pktps,bands=type=drop,rate=1000
            """));
  }
}
