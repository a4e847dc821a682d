package io.quorate.fabric.fastpath;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.fastpath.SharedMemory.Table;
import io.quorate.fabric.fastpath.SharedMemory.Template;
import io.quorate.fabric.fastpath.SharedMemory.Word;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.RecentPackets;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.votes.ReplyVotes;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Tells the program who the clients are, and which of their replies it may choose. */
final class EdgeTerms {

  private static final long SECOND_NS = 1_000_000_000;

  // struct client and struct poll
  private static final int MAC = 4;
  private static final int IS_OWN = 10;
  private static final int NEXT = 12;
  private static final int UNSEEN = 14;
  private static final int VOTES = 24;

  final ReplyVotes votes;
  private final SharedMemory memory;
  private final Site site;
  private final IntFunction<@Nullable RecentPackets> recent;

  /** The clients whose packets the process has stamped in this turn. */
  private final SequencedSet<Integer> stamped = new LinkedHashSet<>();

  /** A user's flow may act on a packet after the program, which only the process can resume. */
  private final boolean stamps;

  EdgeTerms(
      Site site,
      ReplyVotes votes,
      IntFunction<@Nullable RecentPackets> recent,
      SharedMemory memory) {
    this.recent = recent;
    this.site = site;
    this.votes = votes;
    this.memory = memory;
    Fabric fabric = site.fabric;
    Service service = fabric.service();
    this.stamps = fabric.flows().isEmpty();
    memory.put(Word.ADDRESS, Integer.toUnsignedLong(Integer.reverseBytes(service.ipv4())));
    memory.put(Word.PORT, Short.toUnsignedLong(SharedMemory.bigEndian(service.udpPort())));
    memory.put(Word.HOST_COUNT, Math.min(Long.SIZE, site.hosts.size()));
    memory.put(Word.MAJORITY, votes.quorum());
    memory.put(Word.ANSWERED_BELOW, 0);
    memory.putTemplate(
        Template.REPLY,
        Udp.frame(0, service.mac(), service.ipv4(), 0, service.udpPort(), 0, new byte[0]));
    memory.fill(Table.POLLS, VOTES, 0);
    memory.fill(Table.CLIENTS, 0, 0);
    for (Host client : fabric.hosts()) {
      if (client.role() == Host.Role.CLIENT) {
        int at = memory.row(Table.CLIENTS, client.ipv4());
        memory.bytes.putInt(at, Integer.reverseBytes(client.ipv4()));
        memory.putMac(at + MAC, client.mac());
        boolean isOwn = client.attachedTo().equals(site.switchName);
        memory
            .bytes
            .putShort(at + IS_OWN, (short) (isOwn ? 1 : 0))
            .putShort(at + UNSEEN, (short) 0);
      }
    }
  }

  /** True if the program can address the client. */
  boolean knows(int address) {
    return address != 0
        && memory.bytes.getInt(memory.row(Table.CLIENTS, address)) == Integer.reverseBytes(address);
  }

  void stamped(int client) {
    stamped.add(client);
  }

  /** Writes the terms, and returns their duties. */
  int write(boolean isDetour) {
    while (!stamped.isEmpty()) {
      int client = stamped.removeFirst();
      RecentPackets packets = recent.apply(client);
      if (packets != null && knows(client)) {
        int at = memory.row(Table.CLIENTS, client);
        memory.bytes.putShort(at + NEXT, (short) packets.next());
        memory.bytes.putShort(at + UNSEEN, (short) packets.unseen());
      }
    }
    memory.put(Word.SECONDS, site.nowNs() / SECOND_NS);
    memory.put(Word.COUNTS_FROM, votes.untouchedFrom());
    return (stamps && !isDetour ? SharedMemory.STAMPS : 0)
        | (votes.isRoutine() ? SharedMemory.COUNTS : 0);
  }
}
