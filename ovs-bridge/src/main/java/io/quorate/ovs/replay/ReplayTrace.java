package io.quorate.ovs.replay;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.observe.BreachLog;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.Labels;
import io.quorate.fabric.switchprogram.LongMessages;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Detail;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.hosts.site.Payloads;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns what replayed instances receive and do into timeline events, on the recordings' clock. A
 * recording has no hops and no losses, so a message goes straight from its sender to its receiver.
 */
final class ReplayTrace {

  /** A frame that arrives after this many later ones has no time of departure. */
  private static final int DEPARTURES_MAX = 1 << 15;

  /** How the built-in clients begin their datagrams. */
  private static final Pattern REQUEST = Pattern.compile("[\\w-]+\\.\\d+ \\d+");

  /** The time is -1 if the same frame was sent more than once. */
  private record Departure(String node, long timeNs) {}

  private final Fabric fabric;
  private final TraceLog timeline;
  private final @Nullable Labels protocol;
  private final Map<Long, String> names = new HashMap<>();
  private final LinkedHashMap<ByteBuffer, Departure> departures = new LinkedHashMap<>();
  private long nowNs;

  ReplayTrace(Fabric fabric, TraceLog timeline) {
    this.fabric = fabric;
    this.timeline = timeline;
    ProtocolCode code = ProtocolCode.of(fabric);
    this.protocol = code == null ? null : new Labels(code.members().get());
    fabric.hosts().forEach(host -> names.put(host.mac(), host.name()));
    for (Fabric service : fabric.perService()) {
      PaxosGroup group = service.group();
      group
          .members()
          .forEach(name -> names.put(Addressing.ofNode(group.id(), group.node(name)), name));
    }
  }

  void advanceTo(long timeNs) {
    nowNs = timeNs;
  }

  void violated(Breach breach) {
    breach.nameRequests(value -> String.join(", ", namesIn(value).toList()));
    BreachLog.note(timeline, nowNs, breach, breach.what());
  }

  private static Stream<String> namesIn(Value value) {
    return Payloads.partsOf(value.bytes()).stream().map(DuplicateRequestCache::request);
  }

  Instance of(InstanceMachine.Position position) {
    return new Instance(position);
  }

  private String type(Envelope envelope) {
    return protocol != null && envelope.message() instanceof Message.Custom frame
        ? new LongMessages().label(envelope.sender(), frame, protocol)
        : EtherType.of(envelope.message()).toString();
  }

  /** Flows may rewrite a frame's addresses on its way. */
  private static ByteBuffer content(byte[] frame) {
    return ByteBuffer.wrap(Arrays.copyOfRange(frame, Ethernet.HEADER_BYTES - 2, frame.length));
  }

  /** The events of one switch for one service. */
  final class Instance {
    private final String name;
    private final int node;
    private final boolean namesRequests;
    private final String suffix;
    private @Nullable Ballot candidacy;

    private Instance(InstanceMachine.Position position) {
      this.name = position.switchName();
      this.node = position.node();
      // The datagrams of further services repeat the names of the first one's.
      this.namesRequests = position.serviceIndex() == 0;
      int group = position.serviceFabric().group().id();
      this.suffix = fabric.others().isEmpty() ? "" : " (group " + group + ")";
    }

    void arrived(byte[] frame) {
      if (!timeline.isOn() || !(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
        return;
      }
      Message message = read.envelope().message();
      Departure departure = departures.get(content(frame));
      String from =
          departure == null ? names.getOrDefault(Ethernet.source(frame), "") : departure.node();
      long sentNs = departure == null ? -1 : departure.timeNs();
      if (!from.isEmpty() && !from.equals(name)) {
        timeline.log(
            new TraceEvent(
                nowNs,
                name,
                Kind.RECEIVE,
                from,
                PaxosLabels.slot(message),
                PaxosLabels.ballot(message),
                type(read.envelope()) + suffix,
                new Detail(sentNs, from, name, requests(message), "", "")));
      }
    }

    void emitted(byte[] frame) {
      if (!timeline.isOn() || !(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
        return;
      }
      departures.merge(
          content(frame),
          new Departure(name, nowNs),
          (before, now) -> before.equals(now) ? now : new Departure(name, -1));
      if (departures.size() > DEPARTURES_MAX) {
        departures.pollFirstEntry();
      }
      if (read.envelope().message() instanceof Message.Prepare prepare
          && !prepare.ballot().equals(candidacy)) {
        candidacy = prepare.ballot();
        log(Kind.ELECTION, TraceEvent.NO_SLOT, candidacy.toString(), "becomes a candidate", "");
      }
    }

    void leaderChanged(int leader, Ballot ballot) {
      boolean leads = leader != 0 && leader == node;
      String text = leads ? "leads" : leader == 0 ? "knows no leader" : "trusts node " + leader;
      log(leads ? Kind.ELECTION : Kind.NOTE, TraceEvent.NO_SLOT, ballot.toString(), text, "");
    }

    void delivered(Effect.Deliver delivery) {
      if (timeline.isOn()) {
        String text = PaxosLabels.delivery(delivery.outcome());
        log(Kind.DELIVERED, delivery.slot(), "", text, requests(delivery.value()));
      }
    }

    void installed(Effect.Installed installed) {
      String text = "installed a snapshot; its next slot was " + installed.fromSlot();
      log(Kind.DELIVERED, installed.slot(), "", text, "");
    }

    void reconfigured(Effect.Reconfigured told) {
      String text =
          (told.inForce() ? "has in force" : "knows")
              + " version "
              + told.configuration().version();
      log(Kind.CONFIGURATION, told.fromSlot(), "", text, "");
    }

    private void log(Kind kind, long slot, String ballot, String text, String request) {
      Detail detail = new Detail(-1, "", "", request, "", "");
      timeline.log(new TraceEvent(nowNs, name, kind, "", slot, ballot, text + suffix, detail));
    }

    private String requests(Message message) {
      Value value = PaxosLabels.value(message);
      return value == null ? "" : requests(value);
    }

    private String requests(Value value) {
      return value.parts().stream()
          .flatMap(ReplayTrace::namesIn)
          .filter(request -> namesRequests && REQUEST.matcher(request).matches())
          .collect(Collectors.joining(", "));
    }
  }
}
