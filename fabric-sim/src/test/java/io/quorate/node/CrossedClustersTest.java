package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.VirtualCluster.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.GroupName;
import io.quorate.node.peers.FrameCodec;
import io.quorate.node.peers.NodeFrame;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clusters without names, where the files of one have the address of the other's node 3. */
final class CrossedClustersTest {

  private static final Duration A_WHILE = Duration.ofSeconds(10);

  private final VirtualCluster ours = new VirtualCluster();
  private final VirtualCluster theirs = new VirtualCluster(ours);

  private void cross() {
    IntFunction<String> right = theirs.addresses;
    theirs.addresses = id -> id == 3 ? address(3) : right.apply(id);
  }

  private void foundBothAndCross() {
    for (VirtualCluster cluster : List.of(ours, theirs)) {
      cluster.found();
      cluster.propose(1, cluster.equals(ours) ? "ours" : "theirs");
    }
    theirs.founders.forEach(theirs::crash);
    cross();
  }

  /** Node 1 has been down, so that a stranger could take its place at node 3. */
  private void assertNode1Returns() {
    ours.start(1);
    ours.run(Duration.ofSeconds(3));
    ours.crash(2);
    assertThat(ours.read(1)).isEqualTo("ours");
  }

  @Test
  void aStrangerWithAnotherClusterIdLosesTheConnection() {
    foundBothAndCross();
    List.of(1, 2).forEach(theirs::start);
    ours.crash(1);
    ours.run(A_WHILE);
    assertNode1Returns();
    assertThat(theirs.read(1)).isEqualTo("theirs");
  }

  @Test
  void aStrangerThatIsDialedByMistakeMakesWayForTheMemberThatDialsIn() {
    foundBothAndCross();
    theirs.start(1);
    List.of(1, 3).forEach(ours::crash);
    ours.addresses = id -> id == 1 ? theirs.addresses.apply(1) : address(id);
    ours.start(3);
    ours.run(A_WHILE);
    ours.addresses = VirtualCluster::address;
    assertNode1Returns();
  }

  @Test
  void aStrangerThatSaysNothingMakesWayToo() {
    foundBothAndCross();
    theirs.open(1, theirs.addresses.apply(1));
    ours.crash(1);
    ours.run(A_WHILE);
    assertNode1Returns();
  }

  @Test
  void strangersWithEmptyDisksDoNotGetOurGroup() {
    foundBothAndCross();
    List.of(1, 2).forEach(theirs::wipe);
    List.of(1, 2).forEach(theirs::start);
    List.of(1, 2).forEach(ours::crash);
    ours.run(A_WHILE);
    theirs.refusal(Reason.TIMED_OUT, theirs.group(1).readLocal(bytes("")));
    ours.start(2);
    assertNode1Returns();
    assertThat(theirs.group(2).status().voters()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ourEmptyDiskNeitherTakesNorFoundsTheirGroup(boolean theirsExists) {
    if (theirsExists) {
      theirs.found();
      theirs.founders.forEach(theirs::crash);
    }
    cross();
    List.of(1, 2).forEach(theirs::start);
    ours.start(3);
    ours.run(A_WHILE);
    assertThat(ours.group(3).status().voters()).isEmpty();
    assertThat(ours.group(3).status().problem().orElseThrow())
        .contains("nodes [1, 2] have connected, but do not answer at their addresses");
    List.of(1, 2).forEach(ours::start);
    assertThat(ours.propose(3, "ours")).isEqualTo("1");
  }

  @Test
  void oneForeignStoreDoesNotCutOffANodesOtherGroups() {
    ours.found();
    ours.crash(3);
    ours.start(3);
    // The followers 2 and 3 hear nothing of each other, but for the foreign group.
    ours.loss = (from, to, frame) -> from == 2 && to == 3 && frame instanceof NodeFrame.Paxos;
    for (int step = 0; step < 20; step++) {
      ours.run(Duration.ofMillis(500));
      ours.inject(2, 3, foreignFrame());
      assertThat(ours.isConnected(3, 2)).isTrue();
    }
  }

  private static byte[] foreignFrame() {
    ByteWriter out = new ByteWriter();
    FrameCodec.encode(GroupName.of("pair").key(), 7, new NodeFrame.Describe(), out);
    return out.toByteArray();
  }
}
