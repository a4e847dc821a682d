package io.quorate.paxos;

import io.quorate.paxos.state.Counts;

/** Monotonic counters of a replica's unusual events, for its host. */
public final class Counters {
  private final Counts counts;

  /** Counters that belong to no replica, and stay at zero. */
  public Counters() {
    this(new Counts());
  }

  Counters(Counts counts) {
    this.counts = counts;
  }

  /** Messages from another group or cluster, or from a sender that is not a member. */
  public long foreign() {
    return counts.foreign;
  }

  /** Messages of an earlier incarnation of their sender. */
  public long outdated() {
    return counts.outdated;
  }

  /** ACCEPT, PREPARE or TRUST that did not come from the owner of its ballot. */
  public long unauthorised() {
    return counts.unauthorised;
  }

  /** Messages about slots beyond the window. */
  public long outOfWindow() {
    return counts.outOfWindow;
  }

  /** Values that would not fit a message of this group. */
  public long oversized() {
    return counts.oversized;
  }

  /** Times that this replica became a candidate. */
  public long candidacies() {
    return counts.candidacies;
  }

  /** Elections won. */
  public long electionsWon() {
    return counts.electionsWon;
  }

  /** Hand-overs that this replica began as leader. */
  public long handOversBegun() {
    return counts.handOversBegun;
  }

  /** Hand-overs abandoned because the successor did not take over in time. */
  public long handOversGivenUp() {
    return counts.handOversGivenUp;
  }

  /** Elections won because the previous leader had handed over to this replica. */
  public long handOversTaken() {
    return counts.handOversTaken;
  }

  /** Pre-votes held because the link to the leader was reported down. */
  public long pollsAtHints() {
    return counts.preVotesAtHints;
  }

  /** ACCEPTs sent again because the slot was not chosen in time. */
  public long acceptsRepeated() {
    return counts.acceptsRepeated;
  }

  /** Snapshots of this member's state, taken for others. */
  public long snapshotsTaken() {
    return counts.snapshotsTaken;
  }

  /** Snapshots installed. */
  public long snapshotsInstalled() {
    return counts.snapshotsInstalled;
  }

  /** Downloaded snapshots that were corrupt. */
  public long snapshotsBroken() {
    return counts.snapshotsBroken;
  }

  /** REPAIRs sent. */
  public long repairsAsked() {
    return counts.repairsAsked;
  }

  /** Pieces of snapshots that were refused because the whole is larger than the limit. */
  public long snapshotsTooLarge() {
    return counts.snapshotsTooLarge;
  }

  /** Messages from members with other settings. */
  public long configuredOtherwise() {
    return counts.configuredOtherwise;
  }

  /** Reads answered without a slot. */
  public long readsAnswered() {
    return counts.readsAnswered;
  }

  /** Of the reads answered, those served from a lease, without a heartbeat round. */
  public long readsByLease() {
    return counts.readsByLease;
  }

  /** Heartbeat rounds started for waiting reads. */
  public long readRounds() {
    return counts.readRounds;
  }

  /** Reads refused because the leader stepped down before it could answer them. */
  public long readsAbandoned() {
    return counts.readsAbandoned;
  }

  /** Votes that this replica, as leader, found in slots of the next configuration. */
  public long changeVotesFound() {
    return counts.changeVotesFound;
  }

  /** Batches that this replica proposed behind two or more slots, because they were full. */
  public long fullBatches() {
    return counts.fullBatches;
  }

  /**
   * Times that a lease granted to another leader kept this member from starting or supporting a
   * pre-vote, or from promising.
   */
  public long heldByPledge() {
    return counts.heldByLease;
  }
}
