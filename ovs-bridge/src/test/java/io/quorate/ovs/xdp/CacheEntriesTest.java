package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.openflow.SwitchTables;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CacheEntriesTest {

  private static final String TO_A = "priority=5,in_port=1,dl_dst=02:00:00:00:00:0a,actions=";
  private static final Set<Integer> ALL = Set.of(1, 2, 3);
  private static final Group FAILOVER =
      new Group(7, Group.Type.FAST_FAILOVER, List.of(), List.of(bucket(2), bucket(3)));

  private static Group.Bucket bucket(int port) {
    return new Group.Bucket(0, port, List.of(new Action.Output(port)));
  }

  /** The ports to which the entries send. */
  private static List<Integer> outputs(Set<Integer> ports, Set<Integer> live, String... flows) {
    FlowBook.Entries entries =
        new FlowBook.Entries(
            List.of(FAILOVER),
            Stream.of(flows).map(each -> FlowSyntax.flow(each, Names.NONE)).toList());
    return CacheEntries.of(SwitchTables.of(entries), ports, live, List.of()).values().stream()
        .map(CachedAction::port)
        .toList();
  }

  /** Otherwise the process of a switch whose Paxos port is down would go on sending. */
  @Test
  void aPortThatIsDownHasNoEntries() {
    assertThat(outputs(ALL, ALL, TO_A + "output:2")).containsExactly(2);
    assertThat(outputs(ALL, Set.of(2, 3), TO_A + "output:2")).isEmpty();
  }

  @Test
  void aFailoverGroupSendsToItsFirstLivePort() {
    assertThat(outputs(ALL, ALL, TO_A + "group:7")).containsExactly(2);
    assertThat(outputs(ALL, Set.of(1, 3), TO_A + "group:7")).containsExactly(3);
    assertThat(outputs(ALL, Set.of(1), TO_A + "group:7")).isEmpty();
  }

  @Test
  void aPortWithoutTheCacheGetsItsFramesFromTheSwitch() {
    assertThat(outputs(Set.of(1, 3), ALL, TO_A + "group:7")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TO_A + "sample(probability=1,collector_set_id=1,obs_domain_id=1,obs_point_id=1),output:2",
        TO_A + "meter:1,output:2",
        TO_A + "output:2,output:3",
        TO_A + "output:1",
        TO_A + "NORMAL",
        "idle_timeout=5," + TO_A + "output:2"
      })
  void whatOnlyTheSwitchCanDoIsLeftToIt(String flow) {
    assertThat(outputs(ALL, ALL, flow)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "priority=9,dl_src=02:00:00:00:00:0b,actions=drop",
        "priority=5,in_port=1,actions=drop",
        "priority=1,actions=learn(table=0,priority=9,dl_dst=dl_src,output:in_port)"
      })
  void anotherFlowThatMayTakeSomeOfTheFramesPreventsAnEntry(String other) {
    assertThat(outputs(ALL, ALL, TO_A + "output:2", "priority=4,actions=drop")).containsExactly(2);
    assertThat(outputs(ALL, ALL, TO_A + "output:2", other)).isEmpty();
  }
}
