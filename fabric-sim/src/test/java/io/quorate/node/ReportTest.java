package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.node.GroupReport.Member;
import io.quorate.node.GroupReport.Role;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.trunk.config.Address;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Any member reports the group's slots, sizes and members. */
final class ReportTest {

  private final VirtualCluster cluster = new VirtualCluster();

  private GroupReport reportAt(int id) {
    return cluster.get(cluster.group(id).report());
  }

  @Test
  void aFollowerReportsEveryMember() {
    cluster.found();
    cluster.start(4);
    cluster.get(cluster.group(1).addLearner(4, VirtualCluster.address(4)));
    cluster.run(Duration.ofSeconds(3));
    cluster.crash(3);
    cluster.propose(1, "a");
    cluster.run(Duration.ofSeconds(2));
    GroupReport report = reportAt(2);

    OptionalLong end = OptionalLong.of(report.chosenSlot());
    assertThat(report.clusterId()).isNotZero().isEqualTo(reportAt(4).clusterId());
    assertThat(report.ballot().node()).isOne();
    assertThat(report.appliedSlot()).isPositive().isEqualTo(report.chosenSlot());
    assertThat(report.members())
        .extracting(Member::id, Member::role, Member::connected, Member::progress)
        .containsExactly(
            tuple(1, Role.LEADER, true, end),
            tuple(2, Role.FOLLOWER, true, end),
            tuple(3, Role.FOLLOWER, false, OptionalLong.empty()),
            tuple(4, Role.LEARNER, true, end));
    for (Member member : report.members()) {
      assertThat(member.address()).contains(Address.parse(VirtualCluster.address(member.id())));
    }
  }

  @Test
  void aMemberThatLagsShowsInEveryReport() {
    cluster.found();
    cluster.loss =
        (_, to, frame) ->
            to == 3
                && frame instanceof NodeFrame.Paxos(Envelope envelope)
                && !(envelope.message() instanceof Message.Trust);
    cluster.propose(1, "a");
    cluster.run(Duration.ofSeconds(1));

    assertThat(reportAt(3))
        .extracting(GroupReport::chosenSlot, GroupReport::appliedSlot)
        .containsExactly(1L, 0L);
    assertThat(reportAt(2).members().getLast().progress()).hasValue(0);
  }

  @Test
  void aSnapshotMovesBytesOutOfTheLog() {
    cluster.found();
    cluster.get(cluster.group(1).propose(bytes("x".repeat(50_000))));
    GroupReport before = reportAt(1);
    cluster.run(Duration.ofSeconds(1));
    cluster.get(cluster.group(1).snapshot());
    GroupReport after = reportAt(1);

    assertThat(before.logBytes()).isGreaterThan(50_000);
    assertThat(before.snapshotBytes()).isZero();
    assertThat(after.logBytes()).isLessThan(5_000);
    assertThat(after.snapshotBytes()).isPositive();
  }

  @Test
  void aMemberThatIsCutOffReportsWhatItKnows() {
    cluster.found();
    cluster.loss = (_, _, _) -> true;

    assertThat(reportAt(2).members())
        .extracting(member -> member.progress().isPresent())
        .containsExactly(false, true, false);
  }
}
