package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.server.ResettableConnection;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stream.Segment;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link RightStreams} what a real server does with its connections. The simulator cannot
 * look into that server, so this class reads the segments in its steps and reports.
 */
public final class ReportedStreams {
  private static final int EXCERPT_BYTES = 40;

  private final RightStreams streams;
  private final Consumer<String> answering;

  /** The server's connections, by their tokens. */
  private final Map<Long, Reported> open = new TreeMap<>();

  /** {@code answering} is told the name of a request whenever the server sends bytes after it. */
  public ReportedStreams(RightStreams streams, Consumer<String> answering) {
    this.answering = answering;
    this.streams = streams;
  }

  /** Call once for each step, in their order. */
  public void took(Step step, List<StepReport> reports) {
    Segment asked = step.segment();
    if (asked != null && asked.kind() != Segment.Kind.DATA) {
      drop(each -> each.isEndedBy(asked));
    }
    List<Segment> offered = step.segments();
    for (StepReport report : reports) {
      StepReport.Datagram sent = report.datagram();
      if (sent != null) {
        sent.segments().forEach(told -> take(told, sent, offered));
      }
    }
  }

  private void take(Segment told, StepReport.Datagram sent, List<Segment> offered) {
    if (told.kind() == Segment.Kind.DATA) {
      Reported of =
          open.computeIfAbsent(
              told.token(), _ -> new Reported(told, new Peer(sent.address(), sent.port())));
      of.takeInput(
          offered.stream().filter(each -> each.token() == told.token()).findFirst().orElse(null),
          told.offset());
      of.takeParcel(told);
    } else if (told.kind() == Segment.Kind.CLOSE && told.has(Segment.REFUSED)) {
      streams.conversationOf(new Peer(sent.address(), sent.port())).mayBreak = true;
    } else if (told.kind() == Segment.Kind.CLOSE && told.stamp() == 0) {
      drop(each -> each.isEndedBy(told));
    }
  }

  private void drop(Predicate<Reported> which) {
    open.values().stream().filter(which).forEach(each -> each.opening.dropped());
    open.values().removeIf(which);
  }

  /** One connection of the server, as far as its reports have shown it. */
  private final class Reported {
    private final Segment first;
    private final Conversation conversation;
    private final Conversation.Opening opening;

    /** By their numbers. A step with much output only announces some parcels, which leaves gaps. */
    private final Map<Long, Segment> parcels = new TreeMap<>();

    private long parcelsInOrder;
    private long taken;

    Reported(Segment first, Peer client) {
      this.first = first;
      this.conversation = streams.conversationOf(client);
      this.opening = conversation.opened(client);
    }

    boolean isEndedBy(Segment segment) {
      boolean isOfEdge = segment.edge() == first.edge();
      return switch (segment.kind()) {
        case CUT -> true;
        case BEAT -> isOfEdge && first.connection() < segment.connection();
        case CLOSE -> isOfEdge && first.connection() == segment.connection();
        case OPEN, DATA -> false;
      };
    }

    /** The server says that it has taken so much input, which must have come with this step. */
    void takeInput(@Nullable Segment asked, long offset) {
      long offered = taken;
      if (asked != null && asked.kind() == Segment.Kind.DATA && asked.offset() <= taken) {

        boolean isEnd = asked.has(Segment.END);
        offered = Math.max(taken, asked.offset() + (isEnd ? 1 : asked.bytes().length));
        if (offered > taken) {
          opening.pause(offset < offered);
        }
        if (offset > taken && isEnd) {
          opening.ended();
        } else if (offset > taken && offset <= offered) {
          opening.received(
              Arrays.copyOfRange(
                  asked.bytes(), (int) (taken - asked.offset()), (int) (offset - asked.offset())));
        }
      }
      if (offset < taken || offset > offered) {
        conversation.broken(
            Invariant.INPUT_ONCE,
            "is at byte %s of its input, but the server had taken %s and was offered up to %s"
                .formatted(offset, taken, offered));
      }
      taken = offset;
    }

    void takeParcel(Segment parcel) {
      if (parcel.bytes().length == 0 && !parcel.has(Segment.END)) {
        return;
      }
      Segment before = parcels.putIfAbsent(parcel.parcel(), parcel);
      if (before != null && !Arrays.equals(before.bytes(), parcel.bytes())) {
        conversation.broken(
            Invariant.RIGHT_BYTES,
            "has '%s' in parcel %s, which was '%s' before"
                .formatted(
                    ScriptLine.escaped(parcel.bytes(), EXCERPT_BYTES),
                    parcel.parcel(),
                    ScriptLine.escaped(before.bytes(), EXCERPT_BYTES)));
      }
      for (Segment next = parcels.get(parcelsInOrder + 1);
          next != null;
          next = parcels.get(parcelsInOrder + 1)) {
        parcelsInOrder++;
        opening.send(next.bytes());
        if (next.bytes().length > 0) {
          answering.accept(conversation.latestRequest);
        }
        if (next.has(Segment.RESET)) {
          opening.reset();
        } else if (next.has(Segment.CLOSED)) {
          opening.close();
        } else if (next.has(Segment.END)) {
          opening.shutdownOutput();
        }
      }
    }
  }

  /** Only names the client, since the real server has already done what an opening passes on. */
  private record Peer(int address, int port) implements ResettableConnection {
    @Override
    public InetSocketAddress client() {
      return new InetSocketAddress(Inet4Address.ofLiteral(Ipv4Address.format(address)), port);
    }

    @Override
    public void send(byte[] bytes) {}

    @Override
    public long unsentBytes() {
      return 0;
    }

    @Override
    public void pause(boolean on) {}

    @Override
    public void shutdownOutput() {}

    @Override
    public void close() {}

    @Override
    public void reset() {}
  }
}
