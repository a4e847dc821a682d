package io.quorate.hosts.site;

import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.StreamEdge;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts a switch's {@link Segment}s into the log, as datagrams to the service. */
public final class Streams implements StreamEdge.Output {

  /** What a Paxos value has beside a segment's bytes; the last is the time. */
  private static final int OVERHEAD_BYTES =
      Ipv4.HEADER_BYTES + Udp.BYTES + Segment.HEADER_BYTES + Long.BYTES;

  /** A segment fits one value, unless values are very short or very long. */
  private static final int PIECE_BYTES_MIN = 1 << 8;

  private static final int PIECE_BYTES_MAX = 1 << 11;

  /**
   * The most bytes that a log entry with TCP clients' input may have. The limit allows two such
   * entries to be in flight to a host at once.
   */
  private static final int LONG_BYTES_MAX = 32_000;

  /**
   * The least number of TCP input entries that must fit into the packet log. An entry's length is
   * capped at the log's size divided by this number.
   */
  private static final int LONG_ENTRIES_PER_LOG = 32;

  private final Site site;

  /** The edge's register for what it has answered, which is 0 only if it never had a connection. */
  private final int answeredRegister;

  private Streams(Site site, int answeredRegister) {
    this.site = site;
    this.answeredRegister = answeredRegister;
  }

  /** Null unless the switch has clients, and these may use TCP. */
  public static @Nullable StreamEdge edge(Site site, int answeredRegister) {
    HostSetup.Deterministic sources = site.setup.deterministic();
    List<Host> edges = site.clientOfEachEdge();
    int index = edges.stream().map(Host::attachedTo).toList().indexOf(site.switchName);
    if (sources == null || !sources.hasStreams() || index < 0) {
      return null;
    }
    StreamEdge.Setup setup =
        new StreamEdge.Setup(
            index,
            edges.get(index).ipv4(),
            Math.max(1, sources.wallNs().getAsLong()),
            site.output.register(answeredRegister) > 0,
            Math.clamp(site.noteBytesMax - OVERHEAD_BYTES, PIECE_BYTES_MIN, PIECE_BYTES_MAX),
            site.patienceNs,
            bytes -> Payloads.matches(site.setup.mayDiffer(), bytes));
    PaxosGroup group = site.fabric.group();
    long leaderRoom = (long) group.windowSlots() * group.limits().batchValues();
    return new StreamEdge(
        setup,
        new Streams(site, answeredRegister),
        leaderRoom,
        site.joinedBytesMax(),
        (int) Math.min(LONG_BYTES_MAX, site.setup.logBytes() / LONG_ENTRIES_PER_LOG));
  }

  /** Proposes to reset all connections. It has the log's time, and so does not move the clock. */
  public static void proposeCut(Site site, LogEntry.Clock clock, long logEnd) {
    byte[] packet = packet(site, site.fabric.service().ipv4(), site.node, Segment.cut(logEnd));
    var _ = site.output.propose(Stamps.stamped(packet, clock.timeNs()));
  }

  /**
   * What the servers get in place of a skipped request: a tick, or the end of its connection. They
   * then refuse the connection's later segments, among them the edge's repetitions. A joined entry
   * becomes a tick, and its edge orders the parts again.
   */
  public static LogEntry substitute(Site site, LogEntry skipped) {
    Request request = Request.of(0, skipped);
    Segment segment = request.segment();
    byte[] packet =
        segment == null
            ? new byte[0]
            : packet(
                site,
                Request.address(request.socket()),
                Request.port(request.socket()),
                segment.asClose());
    LogEntry.Kind kind = segment == null ? LogEntry.Kind.TICK : LogEntry.Kind.REQUEST;
    return new LogEntry(
        skipped.position(),
        skipped.isLast(),
        kind,
        skipped.number(),
        skipped.original(),
        packet,
        skipped.clock());
  }

  /** A segment from this address and port, as the log has it. */
  private static byte[] packet(Site site, int address, int port, Segment segment) {
    byte[] frame = site.frameToService(address, port, Segment.PORT, segment.encode());
    return Arrays.copyOfRange(frame, Ethernet.HEADER_BYTES, frame.length);
  }

  @Override
  public long nowNs() {
    return site.nowNs();
  }

  @Override
  public void order(int address, int port, byte[] datagram) {
    if (site.output.register(answeredRegister) == 0) {
      site.output.setRegister(answeredRegister, 1); // The entry at 0 is a tick without an answer.
    }
    site.output.order(site.frameToService(address, port, Segment.PORT, datagram));
  }

  @Override
  public void count(StreamEdge.Trouble what) {
    site.output.count(
        switch (what) {
          case REFUSED -> Count.CONNECTION_REFUSED;
          case LOST -> Count.CONNECTION_LOST;
          case DISPUTED -> Count.CONNECTION_DISPUTED;
          case TIMED_OUT -> Count.SEGMENT_REPEATED;
        });
  }
}
