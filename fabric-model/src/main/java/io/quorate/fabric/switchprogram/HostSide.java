package io.quorate.fabric.switchprogram;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.hosts.HostStatus;
import io.quorate.fabric.packet.Frame;
import io.quorate.paxos.Effect;
import java.util.List;

/**
 * What a switch does with ordered packets and the hosts' replies. By itself it does nothing, which
 * is how a recording is replayed: files and timers are not among its inputs.
 */
public class HostSide {

  private final Directory directory;

  HostSide(Directory directory) {
    this.directory = directory;
  }

  /** MAC address of a client; -1 if there is none with the address. */
  final long mac(int clientIpv4) {
    return directory.mac(clientIpv4);
  }

  /** {@code isNew} is false if this switch has had the delivery before. */
  void delivered(Effect.Deliver delivery, boolean isNew) {}

  /** The replica goes on at this slot; {@code hasSkipped} if it never delivered some before it. */
  void reached(long slot, boolean hasSkipped) {}

  /** Hosts get packets only while their switch is a learner. */
  void serve(boolean on) {}

  Verdict onReply(Frame frame) {
    return Verdict.STOP;
  }

  Verdict consolidate(Frame frame) {
    return Verdict.STOP;
  }

  void pump() {}

  long dueNs() {
    return Long.MAX_VALUE;
  }

  boolean isWaiting() {
    return false;
  }

  /** Packets that were sent to hosts may not have left the switch. */
  void doubt() {}

  List<HostStatus> hosts() {
    return List.of();
  }

  boolean resync(String host) {
    return false;
  }
}
