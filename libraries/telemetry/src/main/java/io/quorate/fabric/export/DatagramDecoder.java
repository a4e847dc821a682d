package io.quorate.fabric.export;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Decodes the sFlow, NetFlow and IPFIX datagrams of any number of agents. A malformed datagram is
 * counted and gives no samples. Not thread-safe.
 */
public final class DatagramDecoder implements DatagramSink {
  static final int AGENTS_MAX = 4_096;
  private static final int SOURCES_MAX = 16_384;

  /** An agent that sends its first datagram this soon has sampled since it started. */
  private static final long JUST_STARTED_MS = 60_000;

  private record SubAgent(String address, int id) {}

  /**
   * What is kept of a sub-agent. Its last source and drop count save most lookups of the source.
   */
  private static final class SflowSession {
    final SubAgent agent;
    final LossDetector sequence = new LossDetector();
    long source = -1;
    int drops;

    SflowSession(SubAgent agent) {
      this.agent = agent;
    }
  }

  private record Source(SubAgent agent, long id) {}

  private final Statistics statistics = new Statistics();
  private final Consumer<Sample> samples;
  private final ObservationPeriod observation = new ObservationPeriod();
  private final Duplicates duplicates = new Duplicates();
  private final Cursor in = Cursor.empty();
  private final SflowDatagram sflow = new SflowDatagram();
  private final IpfixDecoder ipfix;
  private final Netflow5Decoder netflow5;
  private final Map<SubAgent, SflowSession> sessions = new BoundedMap<>(AGENTS_MAX);
  private final Map<Source, Integer> drops = new BoundedMap<>(SOURCES_MAX);
  private final Map<Source, Map<String, Object>> counters = new BoundedMap<>(SOURCES_MAX);

  public DatagramDecoder(Consumer<Sample> samples) {
    this.samples = samples;
    this.ipfix = new IpfixDecoder(samples, statistics, observation);
    this.netflow5 = new Netflow5Decoder(samples, statistics, observation);
  }

  /** Decodes a datagram, and notes its time in the {@link #observation}. */
  @Override
  public void accept(long timeNs, Endpoint sender, byte[] datagram) {
    if (decodes(sender, datagram, datagram.length)) {
      observation.received(timeNs, sender.address());
    }
  }

  @Override
  public void observed(long startNs, long endNs) {
    observation.stated(startNs, endNs);
  }

  /** Decodes the first {@code length} bytes, which the caller may then overwrite. */
  public void decode(Endpoint sender, byte[] datagram, int length) {
    decodes(sender, datagram, length);
  }

  /**
   * Tells the time of a listening collector. It then takes a datagram for a duplicate only within a
   * second or two, so that a repeated run with the same seed counts again.
   */
  public void tick(long nowNs) {
    duplicates.tick(nowNs);
  }

  private boolean decodes(Endpoint sender, byte[] datagram, int length) {
    statistics.add(Statistic.DATAGRAMS, 1);
    in.point(datagram, length);
    ExportFormat format = ExportFormat.of(in);
    // An sFlow datagram names its agent, so a relayed copy is a duplicate too.
    if (format.isRead()
        && duplicates.contains(
            format == ExportFormat.SFLOW ? 0 : sender.hashCode(), datagram, length)) {
      statistics.add(Statistic.DUPLICATES, 1);
      return false;
    }
    try {
      switch (format) {
        case SFLOW -> {
          sflow.read(sender.address(), in);
          count(sflow);
        }
        case NETFLOW_5 -> netflow5.decode(sender, in);
        case NETFLOW_9 -> ipfix.decodeNetflow9(sender, in);
        case IPFIX -> ipfix.decode(sender, in);
        case OBSOLETE -> statistics.add(Statistic.UNSUPPORTED_VERSIONS, 1);
        case OTHER -> statistics.add(Statistic.MALFORMED, 1);
      }
      return format.isRead();
    } catch (MalformedDatagram e) {
      statistics.add(Statistic.MALFORMED, 1);
      return false;
    }
  }

  private void count(SflowDatagram datagram) {
    if (datagram.sequence == 1 && datagram.uptimeMs <= JUST_STARTED_MS) {
      observation.agentStarted(datagram.uptimeMs);
    }
    SflowSession session =
        sessions.computeIfAbsent(
            new SubAgent(datagram.agent, datagram.subAgent), SflowSession::new);
    long lost = session.sequence.received(datagram.sequence, 1, false);
    statistics.add(Statistic.LOST_DATAGRAMS, lost);
    statistics.add(Statistic.FLOW_SAMPLES, datagram.flowCount);
    statistics.add(Statistic.COUNTER_SAMPLES, datagram.counters.size());
    statistics.add(Statistic.RECORDS, datagram.records);
    statistics.add(Statistic.UNKNOWN_RECORDS, datagram.unknown);

    for (int i = 0; i < datagram.flowCount; i++) {
      SflowDatagram.FlowSample each = datagram.flow(i);
      boolean same = session.source == each.source && session.drops == each.drops;
      // A late datagram has outdated counters.
      if (!same && lost >= 0) {
        session.source = each.source;
        session.drops = each.drops;
        countDrops(new Source(session.agent, each.source), each.drops);
      }
      statistics.add(Statistic.RECORDS_WITHOUT_RATE, each.hasRate() ? 0 : 1);
      samples.accept(each.sample());
    }
    for (SflowDatagram.CounterSample each : datagram.counters) {
      counters.put(new Source(session.agent, each.source()), each.values());
    }
  }

  private void countDrops(Source source, int now) {
    Integer before = drops.put(source, now);
    if (before != null && now - before > 0) {
      statistics.add(Statistic.AGENT_DROPS, now - before);
    }
  }

  public ObservationPeriod observation() {
    return observation;
  }

  public Statistics statistics() {
    return statistics;
  }

  /**
   * The latest counter sample of each data source, under a name like {@code 10.0.0.1 source 0:3}.
   */
  public Map<String, Map<String, Object>> counters() {
    Map<String, Map<String, Object>> named = new TreeMap<>();
    counters.forEach((source, values) ->
        named.put(source.agent.address + " " + SflowDatagram.sourceName(source.id), values));
    return named;
  }
}
