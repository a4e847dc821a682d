package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.state.Records;
import java.util.function.Supplier;

/**
 * The state of one member, which all parts of its replica share.
 *
 * @param config as the host gave it
 * @param members all nodes of the group
 * @param configurations who plays which role in which slot
 * @param activeMembers the recipients of broadcasts, and whether this node may lead
 * @param acceptor the promise and the votes
 * @param learner tallies and chosen values
 * @param window which slots and values fit in memory
 * @param leanVotes who is told of a vote
 * @param records writes to the store
 * @param counts for the host
 * @param rulesHash of the settings that all members must share; leaders and candidates send it
 * @param incarnations the vector to send with every message that counts in a quorum
 */
public record Member(
    ReplicaConfig config,
    MemberIndex members,
    Epochs configurations,
    ActiveMembers activeMembers,
    Acceptor acceptor,
    Learner learner,
    Window window,
    LeanVotes leanVotes,
    Records records,
    Counts counts,
    int rulesHash,
    Supplier<Incarnations> incarnations) {

  /** A member with empty memory, which has promised the first leader's ballot. */
  public static Member fresh(
      ReplicaConfig config,
      MemberIndex members,
      Epochs configurations,
      int rulesHash,
      Supplier<Incarnations> incarnations) {
    Ballot first = new Ballot(0, config.firstLeader());
    int slots = config.limits().windowSlots();
    Records records = new Records(config.durability());
    Acceptor acceptor = new Acceptor(first, slots, config.limits().messageBytesMax(), records);
    Learner learner = new Learner(slots, members.size(), configurations);
    members.onGrowth(learner::grow);
    Counts counts = new Counts();
    Window window = new Window(config, acceptor, learner, counts);
    ActiveMembers active = new ActiveMembers(members, configurations, window::watermark);
    return new Member(
        config,
        members,
        configurations,
        active,
        acceptor,
        learner,
        window,
        new LeanVotes(config, members, configurations, active),
        records,
        counts,
        rulesHash,
        incarnations);
  }
}
