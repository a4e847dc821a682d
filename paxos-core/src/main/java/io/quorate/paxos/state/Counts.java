package io.quorate.paxos.state;

/** The writing side of the host's {@code Counters}, which documents each count. */
public final class Counts {

  public long foreign;
  public long outdated;
  public long unauthorised;
  public long outOfWindow;
  public long oversized;
  public long candidacies;
  public long electionsWon;
  public long handOversBegun;
  public long handOversGivenUp;
  public long handOversTaken;
  public long preVotesAtHints;
  public long acceptsRepeated;
  public long repairsAsked;
  public long snapshotsTaken;
  public long snapshotsInstalled;
  public long snapshotsBroken;
  public long readsAnswered;
  public long readsByLease;
  public long readRounds;
  public long readsAbandoned;
  public long heldByLease;
  public long changeVotesFound;
  public long fullBatches;
  public long snapshotsTooLarge;
  public long configuredOtherwise;
}
