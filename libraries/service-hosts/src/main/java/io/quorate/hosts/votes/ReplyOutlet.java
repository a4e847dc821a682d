package io.quorate.hosts.votes;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.Streams;
import io.quorate.hosts.step.Outgoing;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.hosts.votes.Poll.Option;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Gives a client the datagram or the segment that {@link ReplyVotes} has chosen, only once. */
final class ReplyOutlet {

  /** Null unless clients of this switch may use TCP. */
  final @Nullable StreamEdge streams;

  private final Site site;
  private final Service service;

  /** For replies in fragments; it begins where a former process is unlikely to have ended. */
  private long identification;

  /** When a client last got a datagram of a minority, and one from a poll with an unsure vote. */
  private long minorityNs = Long.MIN_VALUE;

  private long unsureNs = Long.MIN_VALUE;

  ReplyOutlet(Site site, int answeredRegister) {
    this.site = site;
    this.service = site.fabric.service();
    this.identification = site.output.register(answeredRegister);
    this.streams = Streams.edge(site, answeredRegister);
  }

  /**
   * True if the client has got this datagram from other hosts, which took it for the reply to
   * another request. That needs an unsure match, or a minority that was enough and a later match.
   * Each host of the option then counts as a sender of the earlier datagram.
   */
  boolean isCopy(Poll poll, Option option, SequencedCollection<Poll> polls) {
    minorityNs = 2 * option.hosts.cardinality() > site.hosts.size() ? minorityNs : site.nowNs();
    unsureNs = poll.unsure.isEmpty() ? unsureNs : site.nowNs();
    long sinceNs = poll.openedNs - site.lateNs; // A poll may get its majority much later.
    if (!mayHaveCopies(poll.openedNs)) {
      return false;
    }
    Map<Integer, Option> earlier = new TreeMap<>();
    for (Poll each : polls.reversed()) {
      if (each.openedNs < sinceNs || (each == poll && unsureNs < sinceNs)) {
        break;
      } else if (each.socket == poll.socket) {
        for (int host : option.hosts.stream().toArray()) {
          boolean mayBeMisplaced = poll.unsure.get(host) || each.request > poll.request;
          earlier.computeIfAbsent(host, _ -> each.passedWithout(host, option, mayBeMisplaced));
        }
      }
      if (earlier.size() == option.hosts.cardinality()) {
        earlier.forEach((host, got) -> got.senders.set(host));
        return true;
      }
    }
    return false;
  }

  /** False if no reply of a poll that opens at this time can be a copy. */
  boolean mayHaveCopies(long openedNs) {
    return Math.max(minorityNs, unsureNs) >= openedNs - site.lateNs;
  }

  void send(Poll poll, Option option) {
    int address = Request.address(poll.socket);
    int port = Request.port(poll.socket);
    Outgoing sent =
        site.isStepped
            ? Outgoing.decode(option.payload)
            : new Outgoing(option.payload, address, address, port, service.udpPort(), 0, true);
    Host client = sent == null ? null : site.client(sent.client());
    if (sent == null || client == null || !client.attachedTo().equals(site.switchName)) {
      return; // The step has no datagram, or this one is another edge's.
    }
    List<Segment> segments = sent.segments();
    if (!segments.isEmpty()) {
      segments.forEach(each -> pass(poll, each));
      return;
    }
    if (!hasMajority(poll) && !poll.isExempt) {
      site.output.count(Count.UNDECIDED_REPLY);
      return;
    }
    if (sent.address() != client.ipv4() && sent.sourcePort() != service.udpPort()) {
      site.output.count(Count.NO_RECIPIENT); // It is no answer, but meant for another server.
      return;
    }
    byte[] frame =
        Udp.frame(
            client.mac(),
            service.mac(),
            service.ipv4(),
            sent.address(),
            sent.sourcePort(),
            sent.port(),
            sent.payload());
    Ipv4.setTos(frame, Ethernet.HEADER_BYTES, option.tos);
    site.fitted(frame, ++identification).forEach(site.output::toClient);
  }

  /** True if as many hosts as the fabric demands have sent the poll's latest choice. */
  private boolean hasMajority(Poll poll) {
    return poll.passed <= poll.agreed || !site.isByMajority();
  }

  /**
   * Without a majority, only a parcel that may differ passes. Hosts may also differ over another
   * connection of the step, and then the edge asks for this one's segment again. So it does for
   * joined segments, whose connections then get a vote each.
   */
  private void pass(Poll poll, Segment segment) {
    if (streams == null) {
      site.output.count(Count.OPTION_DIFFERS);
    } else if (hasMajority(poll) || segment.has(Segment.MAY_DIFFER)) {
      streams.take(segment);
    } else if (poll.passed == poll.agreed + 1
        && poll.rounds.get(poll.agreed).options.stream()
            .anyMatch(each -> Outgoing.contradicts(each.payload, segment))) {
      streams.dispute(segment);
    }
  }
}
