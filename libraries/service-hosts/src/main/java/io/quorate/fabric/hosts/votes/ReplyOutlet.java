package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.site.Streams;
import io.quorate.fabric.hosts.step.Outgoing;
import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.stream.Segment;
import io.quorate.fabric.stream.StreamEdge;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives a client of this edge the datagram or the segment that {@link ReplyVotes} has chosen. */
final class ReplyOutlet {

  /** Null unless clients of this switch may use TCP. */
  final @Nullable StreamEdge streams;

  private final Site site;
  private final VoteFormat format;
  private final Service service;

  /** For replies in fragments; it begins where a former process is unlikely to have ended. */
  private long identification;

  ReplyOutlet(Site site, VoteFormat format, int answeredRegister) {
    this.site = site;
    this.format = format;
    this.service = site.fabric.service();
    this.identification = site.output.register(answeredRegister);
    this.streams = Streams.edge(site, answeredRegister);
  }

  void send(Poll poll, Option option) {
    Outgoing sent = format.outgoing(poll, option.payload);
    Host client = sent == null ? null : site.client(sent.client());
    if (sent == null || client == null || !client.attachedTo().equals(site.switchName)) {
      return; // The step has no datagram, or this one is another edge's.
    }
    List<Segment> segments = sent.segments();
    if (!segments.isEmpty()) {
      segments.forEach(each -> pass(poll, each));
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

  /**
   * Without a majority, only a parcel that may differ passes. Hosts may also differ over another
   * connection of the step, and then the edge asks for this one's segment again. So it does for
   * joined segments, whose connections then get a vote each.
   */
  private void pass(Poll poll, Segment segment) {
    if (streams == null) {
      site.output.count(Count.OPTION_DIFFERS);
    } else if (poll.passed <= poll.agreed
        || service.agree() != Service.MAJORITY
        || segment.has(Segment.MAY_DIFFER)) {
      streams.take(segment);
    } else if (poll.passed == poll.agreed + 1
        && poll.rounds.get(poll.agreed).options.stream()
            .anyMatch(each -> Outgoing.contradicts(each.payload, segment))) {
      streams.dispute(segment);
    }
  }
}
