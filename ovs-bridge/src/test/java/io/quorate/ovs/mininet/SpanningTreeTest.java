package io.quorate.ovs.mininet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A triangle, in the states that it passes through when a link fails. */
final class SpanningTreeTest {

  private static final Trunk AB = trunk("a", "b");
  private static final Trunk BC = trunk("b", "c");
  private static final List<Trunk> TRUNKS = List.of(AB, BC, trunk("a", "c"));
  private static final List<Port> PORTS =
      TRUNKS.stream().flatMap(each -> Stream.of(each.a(), each.b())).toList();

  private static Trunk trunk(String one, String other) {
    return new Trunk(new Port(one, 1, one + other), new Port(other, 2, other + one));
  }

  @Test
  void aBlockedLinkWithAWayAroundItIsSettled() {
    SpanningTree tree =
        new SpanningTree(
            List.of(
                "ab,stp_role=designated stp_state=forwarding,",
                "cb,,rstp_port_role=Alternate rstp_port_state=Discarding"));

    assertThat(TRUNKS).filteredOn(tree::blocks).containsExactly(BC);
    assertThat(tree.isSettled(PORTS, TRUNKS)).isTrue();
  }

  @Test
  void aPortThatHasNotNoticedAFailureElsewhereIsNotSettled() {
    SpanningTree tree =
        new SpanningTree(List.of("ab,stp_state=disabled,", "cb,stp_state=blocking,"));

    assertThat(TRUNKS).filteredOn(tree::blocks).containsExactly(BC);
    assertThat(tree.isSettled(PORTS, TRUNKS)).isFalse();
  }

  @Test
  void aLearningPortDoesNotForwardYet() {
    SpanningTree tree = new SpanningTree(List.of("ba,stp_state=learning,"));

    assertThat(TRUNKS).filteredOn(tree::blocks).containsExactly(AB);
    assertThat(tree.isSettled(PORTS, TRUNKS)).isFalse();
  }
}
