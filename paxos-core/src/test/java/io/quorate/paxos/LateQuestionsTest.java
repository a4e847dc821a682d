package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A JOIN or RECOVER ends the trust in a leader only if it is of a later start of that leader. */
final class LateQuestionsTest {

  @Test
  void aJoinThatTheFirstHeartbeatHasOvertakenLeavesTheTrust() {
    Hosts hosts = new Hosts(Setup.of(3).clusterId(2));
    List<Packet> joins =
        hosts.inFlight().stream()
            .filter(each -> each.envelope().sender() == 1)
            .filter(each -> each.envelope().message() instanceof Message.Join)
            .toList();
    hosts.deliver();
    assertThat(joins).hasSize(2);
    assertThat(hosts.replica(1).isLeader()).isTrue();

    hosts.inFlight().addAll(joins);
    hosts.deliver();

    assertThat(List.of(hosts.replica(2).trusted(), hosts.replica(3).trusted())).containsOnly(1);
  }

  @ParameterizedTest
  @ValueSource(classes = {Message.Recover.class, Message.Join.class})
  void aQuestionFromTheRecoveryOfAMemberThatLeadsNowLeavesTheTrust(Class<?> question) {
    Cluster c = new Cluster(Setup.of(3).durability(Durability.VOLATILE));
    c.stabilize();
    c.stop(2);
    c.restart(2);
    List<Packet> late = new ArrayList<>();
    while (!c.inFlight().isEmpty()) {
      Packet next = c.inFlight().getFirst();
      if (next.to() == 3 && question.isInstance(next.envelope().message())) {
        late.add(next);
      }
      c.deliver(next);
    }
    c.step(1, new Event.HandOver(2));
    c.tickAll();
    c.stabilize();
    assertThat(c.replica(3).trusted()).isEqualTo(2);

    c.send(3, late.getFirst().envelope());
    c.stabilize();

    assertThat(c.replica(3).trusted()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void theQuestionOfALeaderThatHasRestartedEndsTheTrustAtOnce(Durability durability) {
    Cluster c = new Cluster(Setup.of(3).durability(durability));
    c.stabilize();
    assertThat(c.replica(2).trusted()).isOne();

    c.stop(1);
    c.restart(1);
    c.stabilize();

    assertThat(c.replica(2).trusted()).isZero();
  }
}
