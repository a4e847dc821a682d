package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.Quorums;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** A value that no file could say is refused by the constructor that is given it, by name. */
final class FabricRecordsTest {

  private static final Fabric GOOD =
      Fabric.builder("good")
          .switches("W", "A", "B")
          .link("W", "A")
          .link("A", "B")
          .clients("W", "c")
          .serviceHosts("A", "h")
          .group("A", "B")
          .build();

  private static void refused(ThrowingCallable made, String message) {
    assertThatThrownBy(made).isInstanceOf(IllegalArgumentException.class).hasMessage(message);
  }

  private static PaxosGroup turned(int heartbeat, int electionMin, int window, Quorums quorums) {
    PaxosGroup group = GOOD.group();
    return group.turned(
        heartbeat, electionMin, 120, 15, window, quorums, group.limits(), group.reads());
  }

  @Test
  void aGroup() {
    Quorums of2 = Quorums.majority(2);
    refused(() -> turned(0, 60, 9, of2), "ticks between heartbeats: 0 is not in 1..2147483647");
    refused(
        () -> turned(10, 121, 9, of2), "minimum ticks before an election: 121 is not in 11..120");
    refused(() -> turned(10, 60, 0, of2), "slots of a window: 0 is not in 1..16777216");
    refused(
        () -> turned(10, 60, 9, Quorums.majority(3)),
        "the quorums are for a group of 3, but the number of acceptors is 2");
    refused(
        () -> GOOD.group().with(-1, GroupProtocol.PAXOS, GOOD.group().durability()),
        "id of a Paxos group: -1 is not in 0..65535");
    refused(() -> new GroupLimits(0, 1, 1), "sessions remembered: 0 is not in 1..2147483647");
  }

  @Test
  void aLink() {
    Latency none = new Latency.Constant(0);
    refused(
        () -> new Link("l", "A", "B", none, 0, 0, 0, false),
        "frames in the queue of link l: 0 is not in 1..2147483647");
    refused(
        () -> new Link("l", "A", "B", none, 0, 9, 1.5, false),
        "loss of link l: 1.5 is not in 0..1");
    refused(() -> new Latency.Uniform(5, 4), "minimum latency in nanoseconds: 5 is not in 0..4");
    refused(
        () -> new Latency.Constant(-1),
        "latency in nanoseconds: -1 is not in 0..9223372036854775807");
  }

  @Test
  void aService() {
    refused(
        () ->
            new Service(1, 1, 65_536, Service.Delivery.PACKETS, 1, Service.Machine.KEY_VALUE, null),
        "UDP port of a service: 65536 is not in 1..65535");
  }

  @Test
  void aFabricWhosePartsDoNotHangTogether() {
    Host stray = new Host("s", Host.Role.CLIENT, "X", 1, 1);
    refused(
        () -> with(GOOD.switches(), List.of(stray)),
        "switch of host s: \"X\" is not one of W, A, B");
    refused(() -> with(GOOD.switches(), List.of()), "end of link c-W: \"c\" is not one of W, A, B");
    refused(
        () -> with(List.of(GOOD.switches().getFirst(), GOOD.switches().getFirst()), GOOD.hosts()),
        "two switches or hosts are called \"W\"");
  }

  private static Fabric with(List<Switch> switches, List<Host> hosts) {
    return new Fabric(
        "f", 1_500, GOOD.service(), switches, hosts, GOOD.links(), GOOD.group(), List.of());
  }
}
