package io.quorate.ovs.replay;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.ProgramRevision;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the replies of one switch's service hosts, where the first reply is enough ({@code agree:
 * 1}). It applies the edge's rule, a {@link ReplyLedger}, so the switch sends no reply more often
 * than a single host would. All replies leave as those of the first local host, so the edge need
 * not know which switches merge.
 */
final class LocalReplies {

  private final AnswerNumbers numbers;

  /** The indexes of the local service hosts. */
  private final List<Integer> hosts;

  /** By edge switch, the highest reply number from before a restart. */
  private final long[] before;

  /** By edge switch; null until the first reply. */
  private final @Nullable ReplyLedger[] ledgers;

  /** By edge switch, the number under which the last reply has left. */
  private final long[] sent;

  LocalReplies(Directory directory, String switchName, AnswerNumbers numbers) {
    List<Host> all = directory.serviceHosts();
    int edges = directory.fabric().switches().size();
    this.numbers = numbers;
    this.hosts =
        IntStream.range(0, all.size())
            .filter(host -> all.get(host).attachedTo().equals(switchName))
            .boxed()
            .toList();
    this.before = IntStream.range(0, edges).mapToLong(numbers::highest).toArray();
    this.sent = before.clone();
    this.ledgers = new ReplyLedger[edges];
  }

  /** True if the switches of this fabric merge their hosts' replies. */
  static boolean areMerged(Directory directory, ProgramRevision revision) {
    return revision.isLean() && directory.fabric().service().agree() == 1;
  }

  /**
   * True if the reply is to be sent on to the client's edge.
   *
   * @param host index of the local service host that sent it
   * @param number from {@link AnswerNumbers}
   * @param packet a valid UDP packet, from its IPv4 header on
   */
  boolean isFirst(int host, Host client, long number, long session, byte[] packet) {
    int edge = numbers.edge(client);
    ReplyLedger ledger = ledgers[edge];
    if (ledger == null) {
      ledger = new ReplyLedger(hosts.size(), 1, before[edge]);
      ledgers[edge] = ledger;
    }
    int payload = Ipv4.payloadAt(packet, 0) + Udp.BYTES;
    return ledger.add(hosts.indexOf(host), number, session, packet, payload, packet.length)
        == ReplyLedger.Ruling.PASS_ON;
  }

  /**
   * The sequence of a REPLY that is sent on. A host that has lost replies numbers later ones too
   * low, so its number may have been used.
   */
  long sequence(Host client, long number) {
    int edge = numbers.edge(client);
    sent[edge] = Math.max(sent[edge] + 1, number);
    return OnReply.sequence(hosts.getFirst(), sent[edge]);
  }
}
