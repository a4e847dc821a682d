package io.quorate.paxos.consensus;

import java.util.BitSet;

/**
 * The members that stepped down while this node still followed them. They get no support in a
 * pre-vote for one election timeout, so that another member can win.
 *
 * <p>Suppose that the clock of node 3 runs a hundred times too fast. As the leader, it gives up
 * before the first acknowledgement can arrive, and then asks for support every millisecond. When
 * nodes 1 and 2 time out, its request is always the first, so without this rule it would win every
 * election and never serve anybody. With it, 1 and 2 have seen it ask while they took it for the
 * leader, and elect one of themselves.
 */
final class FailedLeaders {

  private final int barTicks;
  private final BitSet barred = new BitSet();

  /** One timer for all, so that two such members cannot take turns. */
  private int ticksLeft;

  FailedLeaders(int barTicks) {
    this.barTicks = barTicks;
  }

  /** Bars the member with this index, and restarts the wait of all that are barred. */
  void add(int member) {
    barred.set(member);
    ticksLeft = barTicks;
  }

  boolean contains(int member) {
    return barred.get(member);
  }

  void tick() {
    if (ticksLeft > 0 && --ticksLeft == 0) {
      barred.clear();
    }
  }
}
