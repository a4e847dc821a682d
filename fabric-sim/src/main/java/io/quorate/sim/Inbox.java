package io.quorate.sim;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out the faults of the messages that reach one member. */
public final class Inbox {
  /** Hears what becomes of one message, whenever that is settled. */
  public interface Witness {
    /** The member gets it; the alterations are as in {@link Tap#delivered}. */
    void received(int alterations);

    void dropped();
  }

  /** Kept messages arrive one by one, so that a fault can come between two of them. */
  public static final long SPACING_NS = 1_000;

  /** Messages that one fault keeps; further ones are lost. */
  private static final int KEPT_MAX = 4096;

  /** A fault that acts, and the arrivals that wait for its end. */
  private static final class Active {
    final Fault.Messages fault;
    final List<Runnable> kept = new ArrayList<>();
    int harmed;

    Active(Fault.Messages fault) {
      this.fault = fault;
    }
  }

  private final Simulator simulator;
  private final SwitchNode at;
  private final List<String> members;

  /** The oldest first. */
  private final List<Active> faults = new ArrayList<>();

  /** Of the message that is on its way through the switch's tables. */
  private @Nullable Witness announced;

  private long lost;

  Inbox(Simulator simulator, SwitchNode at, List<String> members) {
    this.simulator = simulator;
    this.at = at;
    this.members = members;
  }

  /** When a fault ends, what it has kept arrives in order, and meets the other faults. */
  void harm(Fault.Messages fault, boolean on) {
    if (on) {
      faults.add(new Active(fault));
      return;
    }
    Active over =
        faults.stream().filter(each -> each.fault.equals(fault)).findFirst().orElseThrow();
    faults.remove(over);
    for (int i = 0; i < over.kept.size(); i++) {
      simulator.after((i + 1) * SPACING_NS, over.kept.get(i));
    }
  }

  /**
   * Call just before the switch receives a message for the member. If a fault holds or copies it,
   * the witness hears of it when the fault ends.
   */
  public void announce(byte[] frame, int alterations, Witness witness) {
    announced = at.isRunning() ? witness : null;
    for (Active each : faults) {
      FrameHarm harm = each.fault.harm();
      if (at.isRunning() && harms(each, frame) && harm != FrameHarm.DUPLICATE) {
        if (harm == FrameHarm.DROP) {
          witness.dropped();
        }
        return;
      }
    }
    witness.received(alterations);
  }

  /** Frames that faults have dropped, or had no room to keep. */
  long lost() {
    return lost;
  }

  /** False if the member does not get this frame now. */
  boolean admits(int port, byte[] frame) {
    Witness witness = announced;
    announced = null;
    for (Active each : faults) {
      if (harms(each, frame)) {
        each.harmed++;
        FrameHarm harm = each.fault.harm();
        if (harm != FrameHarm.DROP && each.kept.size() < KEPT_MAX) {
          byte[] copy = frame.clone();
          each.kept.add(() -> release(port, copy, harm, witness));
        } else if (harm != FrameHarm.DUPLICATE) {
          lost++;
        }
        if (harm != FrameHarm.DUPLICATE) {
          return false;
        }
      }
    }
    return true;
  }

  /** Replies that pass the member's switch on their way to a client are not the member's. */
  private boolean harms(Active active, byte[] frame) {
    int sender = Addressing.nodeOf(Ethernet.source(frame));
    return sender >= 1
        && sender <= members.size()
        && Addressing.nodeOf(Ethernet.destination(frame)) >= 0
        && active.harmed < active.fault.count()
        && active.fault.between().cuts(members.get(sender - 1), at.name());
  }

  private void release(int port, byte[] frame, FrameHarm harm, @Nullable Witness witness) {
    if (witness != null) {
      announce(frame, harm == FrameHarm.HOLD ? Lane.HELD : Lane.DUPLICATE, witness);
    }
    at.receive(port, frame);
  }
}
