package io.quorate.fabric.flow;

import org.jspecify.annotations.Nullable;

/**
 * A flow in a table, with what it has seen. Its counters rise while it is installed; times are
 * nanoseconds of the clock that the pipeline is given.
 */
public final class FlowEntry {
  private static final long NS_PER_S = 1_000_000_000L;

  private Flow flow;
  Action[] actions;
  private boolean part;
  private final int priority;
  long packets;
  long bytes;
  long usedNs;
  private long modifiedNs;

  // Place in its tuple: the hash and compact values of the match, and the next one of lower
  // priority.
  final int hash;
  final long firstWord;
  final long secondWord;
  final long[] values;
  @Nullable FlowEntry lower;

  FlowEntry(Flow flow, int hash, long[] values, long nowNs) {
    this.flow = flow;
    this.actions = flow.actions().toArray(new Action[0]);
    this.part = isPart(actions);
    this.priority = flow.priority();
    this.hash = hash;
    this.firstWord = flow.match().values[0];
    this.secondWord = flow.match().values[1];
    this.values = values;
    this.usedNs = nowNs;
    this.modifiedNs = nowNs;
  }

  public Flow flow() {
    return flow;
  }

  /** Frames that this entry was executed for. */
  public long packets() {
    return packets;
  }

  /** Bytes of those frames, as they came into the switch. */
  public long bytes() {
    return bytes;
  }

  /** The flow with what it has counted so far. */
  public CountedFlow counted() {
    return new CountedFlow(flow, packets, bytes);
  }

  /** When it was last executed, or installed. */
  public long usedNs() {
    return usedNs;
  }

  int priority() {
    return priority;
  }

  boolean hasHead(long first, long second) {
    return firstWord == first && secondWord == second;
  }

  /** True for a clause of a conjunctive match, which is never executed. */
  boolean isPart() {
    return part;
  }

  private static boolean isPart(Action[] actions) {
    for (Action action : actions) {
      if (action instanceof Action.Conjunction) {
        return true;
      }
    }
    return false;
  }

  /** Updates what may change in place: actions, cookie and timeouts. The hard timeout restarts. */
  void modify(Flow newer, long nowNs) {
    flow = newer;
    actions = newer.actions().toArray(new Action[0]);
    part = isPart(actions);
    modifiedNs = nowNs;
  }

  /** A timeout can only become shorter. */
  void shorten(Action.FinTimeout to) {
    flow =
        flow.withTimeouts(
            shorter(flow.idleTimeoutS(), to.idleS()), shorter(flow.hardTimeoutS(), to.hardS()));
  }

  private static int shorter(int timeoutS, int otherS) {
    return timeoutS == 0 || otherS == 0 ? Math.max(timeoutS, otherS) : Math.min(timeoutS, otherS);
  }

  boolean hasTimeout() {
    return flow.idleTimeoutS() != 0 || flow.hardTimeoutS() != 0;
  }

  /** When it expires if nothing uses it, or {@link Long#MAX_VALUE}. */
  long expiryNs() {
    long idle = deadline(usedNs, flow.idleTimeoutS());
    return Math.min(idle, deadline(modifiedNs, flow.hardTimeoutS()));
  }

  private static long deadline(long fromNs, int timeoutS) {
    return timeoutS == 0 ? Long.MAX_VALUE : fromNs + timeoutS * NS_PER_S;
  }

  /** As a dump shows it: canonical syntax with counters. */
  public String text(Names names) {
    return FlowText.of(counted(), names);
  }

  @Override
  public String toString() {
    return text(Names.NONE);
  }
}
