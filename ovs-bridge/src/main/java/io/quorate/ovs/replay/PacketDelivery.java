package io.quorate.ovs.replay;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.paxos.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Delivers each ordered packet to every service host of this switch, rewriting its Ethernet and IP
 * destinations and checksums.
 *
 * <p>A host that misses a packet diverges permanently, because there is no state transfer for
 * hosts. Packets are therefore queued in order while the flow table is wiped, the port is congested
 * or the switch is not a learner. If the queue overflows or the switch skips slots, the host is
 * given up: it gets no more packets and its replies are dropped.
 */
final class PacketDelivery {

  /** Packets that may wait for one host. */
  static final int WAITING_MAX = 1 << 16;

  /** A local service host and its queue. */
  private static final class Recipient {
    final Host host;
    final int number;
    final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
    boolean givenUp;

    Recipient(Host host, int number) {
      this.host = host;
      this.number = number;
    }
  }

  private final Directory directory;
  private final List<Recipient> recipients = new ArrayList<>();
  private boolean serving = true;

  /** Packets in all queues. */
  private int queued;

  private boolean anyGivenUp;
  private final ProgramHost host;
  private final ProgramCounters counters;
  private final Registers registers;
  private final AnswerNumbers numbers;

  /**
   * @param registers record which hosts were given up and whether packets are in flight
   * @param numbers counts the requests delivered to each host
   */
  PacketDelivery(
      Directory directory,
      String switchName,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers,
      AnswerNumbers numbers) {
    this.numbers = numbers;
    this.directory = directory;
    this.registers = registers;
    for (Host each : directory.serviceHosts()) {
      if (each.attachedTo().equals(switchName)) {
        Recipient recipient = new Recipient(each, recipients.size());
        recipient.givenUp = (registers.get(FormerRegisters.GIVEN_UP) & bit(recipient)) != 0;
        anyGivenUp |= recipient.givenUp;
        recipients.add(recipient);
      }
    }
    this.host = host;
    this.counters = counters;
  }

  /** Resumes or suspends sending. Packets are queued while it is suspended. */
  void serve(boolean on) {
    serving = on;
  }

  void deliver(Value value) {
    byte[] packet = value.bytes();
    if (!Ipv4.isValid(packet, 0)) {
      counters.count(Reason.UNDELIVERABLE);
      return;
    }
    long known = directory.mac(Ipv4.source(packet, 0));
    long source = known < 0 ? directory.fabric().service().mac() : known;
    Host client = directory.client(Ipv4.source(packet, 0));
    for (Recipient to : recipients) {
      if (!to.givenUp) {
        if (client != null) {
          numbers.handed(directory.serviceNumber(to.host.ipv4()), client);
        }
        enqueue(to, frame(packet, to.host, source));
      }
    }
  }

  private static byte[] frame(byte[] packet, Host to, long sourceMac) {
    byte[] frame = new byte[Ethernet.HEADER_BYTES + packet.length];
    Ethernet.putHeader(frame, to.mac(), sourceMac, Ethernet.TYPE_IPV4);
    System.arraycopy(packet, 0, frame, Ethernet.HEADER_BYTES, packet.length);
    Ipv4.setDestination(frame, Ethernet.HEADER_BYTES, to.ipv4());
    return frame;
  }

  private static long bit(Recipient of) {
    return 1L << Math.min(of.number, Long.SIZE - 1);
  }

  private void enqueue(Recipient to, byte[] frame) {
    to.waiting.add(frame);
    queued++;
    if (to.waiting.size() > WAITING_MAX) {
      giveUp(to);
    }
  }

  /** Gives up all hosts, because they have missed packets or may have. */
  void skip() {
    for (Recipient to : recipients) {
      if (!to.givenUp) {
        giveUp(to);
      }
    }
  }

  private void giveUp(Recipient to) {
    queued -= to.waiting.size();
    anyGivenUp = true;
    to.waiting.clear();
    to.givenUp = true;
    registers.set(FormerRegisters.GIVEN_UP, registers.get(FormerRegisters.GIVEN_UP) | bit(to));
    counters.count(Reason.HOST_GIVEN_UP);
  }

  /** Sends as many queued packets as possible, in order. Must not be called from a program. */
  void pump() {
    if (!isWaiting()) {
      return;
    }
    for (Recipient to : recipients) {
      for (byte[] next = to.waiting.peek();
          next != null && host.handOver(to.host, next);
          next = to.waiting.peek()) {
        to.waiting.poll();
        queued--;
      }
    }
  }

  /** True if packets are queued and sending is not suspended. */
  boolean isWaiting() {
    return serving && queued > 0;
  }

  /** True if the host has diverged, so its replies must be dropped. */
  boolean hasGivenUp(Host host) {
    return anyGivenUp
        && recipients.stream().anyMatch(each -> each.givenUp && each.host.equals(host));
  }
}
