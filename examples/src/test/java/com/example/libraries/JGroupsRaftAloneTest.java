package com.example.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInput;
import java.io.DataOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.raft.StateMachine;
import org.jgroups.raft.testfwk.PartitionedRaftCluster;
import org.jgroups.raft.testfwk.RaftNode;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What trials found in jgroups-raft, played with its own threads, elections and test cluster. A
 * test passes while its bug is there.
 */
@Tag("long")
@Timeout(120)
@Tag("real")
final class JGroupsRaftAloneTest {
  private final List<Member> members = new ArrayList<>();
  private final Queue<Message> held = new ConcurrentLinkedQueue<>();

  /** The senders whose messages to others are held back. */
  private volatile Set<Address> unheard = Set.of();

  private long views;

  private final PartitionedRaftCluster cluster =
      new PartitionedRaftCluster() {
        @Override
        public void send(Message message) {
          if (unheard.contains(message.src()) && !message.src().equals(message.dest())) {
            held.add(message);
          } else {
            super.send(message);
          }
        }
      };

  /** Its state is a list of words; the command {@code ?} reads the last. */
  private final class Member implements StateMachine {
    final List<String> applied = new CopyOnWriteArrayList<>();
    final RAFT raft = new RAFT();
    final ELECTION election = new ELECTION();
    final Address address;
    final RaftNode node;

    Member(String name) throws Exception {
      address = ExtendedUUID.randomUUID(name).put(RAFT.raft_id_key, name.getBytes(UTF_8));
      raft.raftId(name).members(List.of("A", "B", "C")).stateMachine(this).setAddress(address);
      raft.logClass(InMemoryLog.class.getName()).logPrefix(name + System.nanoTime());
      election.raft(raft).setAddress(address);
      node = new RaftNode(cluster, new Protocol[] {election, raft});
      cluster.add(address, node);
      node.init();
      node.start();
    }

    void write(String word) throws Exception {
      raft.set(word.getBytes(UTF_8), 0, word.length(), 60, SECONDS);
    }

    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean wantsAReply) {
      String command = new String(data, offset, length, UTF_8);
      if (!command.equals("?")) {
        applied.add(command);
      }
      return applied.getLast().getBytes(UTF_8);
    }

    @Override
    public void readContentFrom(DataInput in) {}

    @Override
    public void writeContentTo(DataOutput out) {}
  }

  @BeforeEach
  void start() throws Exception {
    for (String name : List.of("A", "B", "C")) {
      members.add(new Member(name));
    }
  }

  @AfterEach
  void stop() {
    members.forEach(each -> each.node.stop());
  }

  private void install(List<Member> view) {
    List<Address> addresses = view.stream().map(each -> each.address).toList();
    cluster.handleView(View.create(addresses.getFirst(), ++views, addresses));
  }

  private Member elect(List<Member> view) throws InterruptedException {
    install(view);
    await(() ->
        view.stream().anyMatch(each -> each.raft.isLeader())
            && view.stream().map(each -> each.raft.leader()).distinct().count() == 1
            && view.stream().noneMatch(each -> each.election.isVotingThreadRunning()));
    return view.stream().filter(each -> each.raft.isLeader()).findFirst().orElseThrow();
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(10);
    }
  }

  private List<Member> except(Member one) {
    return members.stream().filter(each -> each != one).toList();
  }

  @Test
  void aLeaderThatWasReplacedAnswersAReadWithoutHearingAnybody() throws Exception {
    Member old = elect(members);
    old.write("old");
    unheard = Set.of(old.address);
    elect(except(old)).write("new");

    byte[] answer = old.raft.getAsync("?".getBytes(UTF_8), 0, 1, null).get();

    assertThat(answer).asString(UTF_8).isEqualTo("old");
  }

  /** Both a read and an immediate commit make a leader send its commit index without entries. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFormerLeaderCommitsItsOwnEntryWhenItHearsOfAnothersCommit(boolean commitsImmediately)
      throws Exception {
    Member old = elect(members);
    unheard = Set.of(old.address);
    var _ = old.raft.setAsync("lost".getBytes(UTF_8), 0, 4, null);
    await(() -> !held.isEmpty());
    install(List.of(old));
    Member next = elect(except(old));
    Member third = except(old).stream().filter(each -> each != next).findAny().orElseThrow();
    // An idle leader sends its last entry again after a second, which would repair the log.
    next.raft.sendCommitsImmediately(commitsImmediately).resendInterval(Long.MAX_VALUE);
    unheard = Set.of(third.address);
    var write = next.raft.setAsync("kept".getBytes(UTF_8), 0, 4, null);
    await(() -> held.stream().anyMatch(each -> each.src().equals(third.address)));

    install(List.of(next, third, old));
    unheard = Set.of();
    held.stream().filter(each -> each.src().equals(third.address)).forEach(cluster::send);
    write.get();
    if (!commitsImmediately) {
      next.raft.getAsync("?".getBytes(UTF_8), 0, 1, null).get();
    }
    await(() -> !old.applied.isEmpty());

    assertThat(next.applied).first().isEqualTo("kept");
    assertThat(old.applied).first().isEqualTo("lost");
  }

  @Test
  void aVoteOfAnEarlierTermElectsALeader() throws Exception {
    Member coordinator = members.get(0);
    Member voter = members.get(1);
    unheard = Set.of(voter.address);
    install(List.of(coordinator, voter));
    await(() -> !held.isEmpty());
    Message vote = held.remove();
    long votedTerm = vote.<RaftHeader>getHeader(voter.election.getId()).currTerm();

    await(() -> !held.isEmpty()); // The next round has begun, and its vote is held too.
    await(() -> {
      coordinator.node.up(vote); // Again only if it came between two rounds.
      return coordinator.raft.leader() != null;
    });

    assertThat(coordinator.raft.currentTerm()).isGreaterThan(votedTerm);
  }
}
