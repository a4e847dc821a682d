package io.quorate.fabric.sim;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import java.util.ArrayList;
import java.util.List;

/** Carries out the faults of the messages that reach one member. */
final class Inbox {
  /** Kept messages arrive one by one, so that a fault can come between two of them. */
  private static final long SPACING_NS = 1_000;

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

  /** False if the member does not get this frame now. */
  boolean admits(int port, byte[] frame) {
    if (faults.isEmpty()) {
      return true;
    }
    int sender = Addressing.nodeOf(Ethernet.source(frame));
    if (sender < 1 || sender > members.size()) {
      return true;
    }
    for (Active each : faults) {
      if (each.harmed < each.fault.count()
          && each.fault.between().cuts(members.get(sender - 1), at.name())) {
        each.harmed++;
        if (each.fault.harm() != FrameHarm.DROP && each.kept.size() < KEPT_MAX) {
          byte[] copy = frame.clone();
          each.kept.add(() -> at.receive(port, copy));
        }
        if (each.fault.harm() != FrameHarm.DUPLICATE) {
          return false;
        }
      }
    }
    return true;
  }
}
