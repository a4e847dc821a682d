package io.quorate.fabric.fastpath;

import io.quorate.fabric.fastpath.SharedMemory.Template;
import io.quorate.fabric.fastpath.SharedMemory.Word;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.supervision.HostSupervisor;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Shares the end of a member's packet log with the program, and lends it the local hosts. The
 * program appends the requests that it has chosen, and the process all others.
 */
final class HostTerms {

  private final ServiceHosts hosts;
  private final OrderedPackets packets;
  private final PacketLog log;
  private final Site site;
  private final SharedMemory memory;
  private final SharedRequests requests;
  private final List<LentHost> lent = new ArrayList<>();
  private final int half;

  /** The table has all entries between these offsets, and all are requests. */
  private long from;

  private long end;
  private long firstRequests;

  HostTerms(
      ServiceHosts hosts, OrderedPackets packets, SharedMemory memory, LoadedProgram program) {
    this.hosts = hosts;
    this.packets = packets;
    this.log = packets.log;
    this.site = hosts.site();
    this.memory = memory;
    this.requests = new SharedRequests(program);
    this.half = requests.half();
    for (HostSupervisor each : hosts.local()) {
      if (lent.size() < SharedMemory.HOSTS_MAX) {
        lent.add(new LentHost(each, lent.size(), memory, program));
      }
    }
  }

  /**
   * Takes the requests that the program has appended for a process which has died, and returns the
   * slot after the last of them; 0 if there is none.
   */
  long inheritRequests() {
    long nextSlot = 0;
    long last = requests.last();
    for (long number = Math.max(log.requests(), last - half) + 1; number <= last; number++) {
      if (requests.offset(number) == log.end() && requests.slot(number) >= 0) {
        nextSlot = requests.slot(number) + 1;
        hosts.delivered(nextSlot - 1, 0, true, requests.packet(number));
      }
    }
    flush();
    lent.forEach(LentHost::inherit);
    return nextSlot;
  }

  /** Begins anew, with the gate shut. */
  void begin() {
    lent.forEach(LentHost::begin);
    hosts.keepDigests();
    requests.clear();
    firstRequests = log.requests();
    from = log.end();
    end = from;
    writeEnd();
    Message.Reply note = new Message.Reply(Value.of(0, 0, new byte[0]));
    memory.putTemplate(Template.VOTE, new Envelope(site.fabric.group().id(), site.node, 0, note));
  }

  /** The registers must not say that a host has got what the files lack. */
  void flush() {
    var _ = packets.merge();
  }

  void repeatReply(JournalEntry entry) {
    lent.get(entry.host()).repeatReply(entry);
  }

  /** Call with the gate, after the journal: the feeds take what the program has sent. */
  void settle() {
    long last = requests.last();
    if (memory.get(Word.LOG_END) > end) {
      LogEntry entry = log.peek(requests.offset(last));
      if (entry != null && entry.kind() == LogEntry.Kind.REQUEST && entry.number() == last) {
        end = memory.get(Word.LOG_END);
      } else if (!packets.hasGap()) {
        throw new IllegalStateException("the fast path and the log differ on request " + last);
      }
    }
    settleHosts();
  }

  void settleHosts() {
    for (int i = 0; i < lent.size(); i++) {
      lent.get(i).settle();
    }
  }

  /**
   * Call before the feeds' turn. A feed that takes the offer leaves its requests to the program.
   */
  void offer(EdgeTerms edge, boolean isWanted) {
    flush();
    share(edge);
    for (int i = 0; i < lent.size(); i++) {
      lent.get(i).offer(isWanted ? from : Long.MAX_VALUE, end, half);
    }
    hosts.wake();
  }

  /** Copies the requests that the process has appended. */
  private void share(EdgeTerms edge) {
    while (end != log.end()) {
      LogEntry entry = packets.isDiskFull() ? null : log.peek(end);
      if (entry == null || log.requests() - entry.number() >= half) {
        end = log.end();
        from = end;
        return;
      }
      byte[] packet = entry.packet();
      if (isPlain(entry) && edge.knows(Ipv4.source(packet, 0))) {
        requests.put(entry.number(), end, packet);
      } else {
        from = end + entry.length();
      }
      end += entry.length();
    }
  }

  private boolean isPlain(LogEntry entry) {
    byte[] packet = entry.packet();
    return entry.kind() == LogEntry.Kind.REQUEST
        && entry.view() == null
        && packet.length <= Math.min(site.noteBytesMax, site.fabric.mtuBytes())
        && packet.length == Ipv4.totalBytes(packet, 0)
        && packet.length == Ipv4.HEADER_BYTES + Udp.length(packet, Ipv4.HEADER_BYTES)
        && Udp.at(packet, 0) == Ipv4.HEADER_BYTES
        && Ethernet.HEADER_BYTES + packet.length <= Bytecode.FRAME_BYTES_MAX;
  }

  /**
   * Writes the terms after the feeds' turn. Returns true if the program may append the requests
   * from this slot on. Hosts get those before the files have them, so their room is set aside.
   */
  boolean write(long nextSlot, boolean isOrdering) {
    boolean isAwaited = hosts.local().size() > lent.size();
    for (int i = 0; i < lent.size(); i++) {
      isAwaited |= lent.get(i).write();
    }
    if (end != log.end()) {
      end = log.end();
      from = end;
    }
    writeEnd();
    long endMax = isOrdering && packets.takesPlainRequestIn(nextSlot) ? log.reserve() : 0;
    boolean appends = endMax > log.end();
    memory.put(Word.LOG_END_MAX, endMax);
    memory.put(Word.CALLS_AT_DECISION, isAwaited || !appends);
    return appends;
  }

  private void writeEnd() {
    memory.put(Word.REQUESTS, log.requests());
    memory.put(Word.REQUESTS_END, log.requests() + half);
    memory.put(Word.LOG_END, log.end());
  }

  /** The requests that the log has got since the beginning, once for each local host. */
  long dueRequests() {
    return Math.max(0, log.requests() - firstRequests) * hosts.local().size();
  }

  /** True if the program has requests to send, which only a run can begin. */
  boolean needsRun() {
    for (int i = 0; i < lent.size(); i++) {
      if (lent.get(i).needsRun()) {
        return true;
      }
    }
    return false;
  }
}
