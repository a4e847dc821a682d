package io.quorate.sim;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchcontrol.Coalescer;
import io.quorate.fabric.time.EventTarget;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the members of one switch send, and gives it its time. After a message they send to
 * other members, execute, and reply. A frame leaves when its sending ends.
 */
final class MemberOutput {

  private static final int ADDRESS_BYTES = 6;

  private final Simulator simulator;
  private final Cpu cpu;
  private final long executeNs;
  private final Function<byte[], SimulatedInstance> senders;
  private final Consumer<byte[]> port;
  private final EventTarget onSent = this::sent;

  /** Those that wait for {@link #executed}. */
  private final List<byte[]> replies = new ArrayList<>();

  private byte[] latest = new byte[Ethernet.HEADER_BYTES];
  private long executions;

  /** Counts the starts of the process, so that nothing of a former one leaves. */
  private long start;

  /**
   * @param senders finds the instance that has sent a frame
   * @param port takes the frames that have waited
   */
  MemberOutput(
      Simulator simulator,
      Cpu cpu,
      long executeNs,
      Function<byte[], SimulatedInstance> senders,
      Consumer<byte[]> port) {
    this.simulator = simulator;
    this.cpu = cpu;
    this.executeNs = executeNs;
    this.senders = senders;
    this.port = port;
  }

  /** True if the frame leaves later. What an edge sends, or a member about its servers, is free. */
  boolean holdsBack(byte[] frame) {
    EtherType type = EtherType.of(Ethernet.type(frame));
    if (type == null || type == EtherType.CLIENT || type == EtherType.READ) {
      return false;
    }
    SimulatedInstance sender = senders.apply(frame);
    if (type != EtherType.REPLY && type != EtherType.REFUSAL) {
      boolean isCopy = sender.hasProtocol() && isCopyOfLatest(frame);
      latest = frame;
      return isLater(frame, isCopy ? 0 : Coalescer.messagesIn(frame));
    }
    if (!sender.hasMachine()) {
      return false;
    }
    cpu.replies++;
    if (executeNs == 0 && cpu.cost.sendNs() == 0) {
      return isLater(frame, 1);
    }
    replies.add(frame);
    return true;
  }

  /** A protocol numbers its sendings, so only the copies of a multicast are that much alike. */
  private boolean isCopyOfLatest(byte[] frame) {
    return Arrays.equals(frame, ADDRESS_BYTES, frame.length, latest, ADDRESS_BYTES, latest.length);
  }

  private boolean isLater(byte[] frame, int sends) {
    cpu.sent += sends;
    long leavesNs = cpu.spend(sends * cpu.cost.sendNs());
    boolean isLater = leavesNs > simulator.nowNs();
    if (isLater) {
      simulator.at(leavesNs, onSent, start, frame);
    }
    return isLater;
  }

  /** Call it after a turn's frames. The state machines of these instances then take their time. */
  void executed(List<SimulatedInstance> instances) {
    if (executeNs > 0) {
      long before = executions;
      executions = instances.stream().mapToLong(SimulatedInstance::executions).sum();
      var _ = cpu.spend(Math.max(0, executions - before) * executeNs);
    }
    for (byte[] each : replies) {
      cpu.sent++;
      simulator.at(cpu.spend(cpu.cost.sendNs()), onSent, start, each);
    }
    replies.clear();
  }

  private void sent(long ofStart, @Nullable Object frame) {
    if (ofStart == start) {
      port.accept((byte[]) Objects.requireNonNull(frame));
    }
  }

  /** The process has ended. */
  void clear() {
    start++;
  }
}
