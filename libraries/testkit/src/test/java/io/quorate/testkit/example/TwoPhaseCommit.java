package io.quorate.testkit.example;

import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * Two-phase commit as Gray and Lamport specify it ("Consensus on Transaction Commit", 2006). Member
 * 1 is the transaction manager, and the others are resource managers. A member aborts on a
 * time-out; it takes its other steps of its own accord by sending itself a frame.
 */
public final class TwoPhaseCommit implements OrderingProtocol {
  /** The transaction manager is never prepared. */
  public enum Phase {
    WORKING,
    PREPARED,
    COMMITTED,
    ABORTED
  }

  private static final int MANAGER = 1;
  private static final List<String> FRAMES =
      List.of("Work", "Prepared", "Decide", "Commit", "Abort");

  private final int votesMissed;
  private final BitSet prepared = new BitSet();
  private Phase phase = Phase.WORKING;
  private ProtocolNode node;

  /** A correct manager commits with no vote missing. */
  public TwoPhaseCommit(int votesMissed) {
    this.votesMissed = votesMissed;
  }

  public Phase phase() {
    return phase;
  }

  @Override
  public void start(ProtocolNode started, List<byte[]> saved) {
    node = started;
    send(node.id(), node.id() == MANAGER ? "Decide" : "Work");
  }

  @Override
  public void tick() {
    if (phase == Phase.WORKING) {
      phase = Phase.ABORTED;
      announce("Abort");
    }
  }

  @Override
  public void receive(int from, byte[] frame) {
    String type = describe(frame);
    if (type.equals("Commit") || type.equals("Abort")) {
      phase = type.equals("Commit") ? Phase.COMMITTED : Phase.ABORTED;
    } else if (phase != Phase.WORKING) {
      return;
    } else if (type.equals("Work")) {
      phase = Phase.PREPARED;
      send(MANAGER, "Prepared");
    } else if (type.equals("Prepared")) {
      prepared.set(from);
    } else if (prepared.cardinality() + votesMissed >= node.members() - 1) {
      phase = Phase.COMMITTED;
      announce("Commit");
    }
  }

  private void announce(String decision) {
    for (int to = MANAGER + 1; node.id() == MANAGER && to <= node.members(); to++) {
      send(to, decision);
    }
  }

  private void send(int to, String type) {
    node.send(to, new byte[] {(byte) FRAMES.indexOf(type)});
  }

  @Override
  public String describe(byte[] frame) {
    return FRAMES.get(frame[0]);
  }

  @Override
  public String role() {
    return phase.name().toLowerCase(Locale.ROOT);
  }
}
