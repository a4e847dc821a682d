package io.quorate.fabric.export;

import io.quorate.fabric.export.Templates.WaitingSet;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Decodes IPFIX over UDP (RFC 7011), and NetFlow version 9 (RFC 3954), from which it stems. */
final class IpfixDecoder {
  private static final int HEADER_BYTES = 16;

  /** Exporters do not all clear the bytes that align a set. */
  private static final int ALIGNMENT_BYTES_MAX = 3;

  private final Statistics statistics;
  private final Templates templates;
  private final Rates rates;
  private final IpfixRecord record = new IpfixRecord();
  private final TrafficReader traffic;
  private final Map<ExportSession, LossDetector> sequences =
      new BoundedMap<>(DatagramDecoder.AGENTS_MAX);

  IpfixDecoder(Consumer<Sample> samples, Statistics statistics, ObservationPeriod observation) {
    this.statistics = statistics;
    this.templates = new Templates(statistics);
    this.rates = new Rates(statistics);
    this.traffic = new TrafficReader(record, rates, samples, statistics, observation);
  }

  /** Decodes a datagram's message, and any further ones. What follows them is padding. */
  void decode(Endpoint sender, Cursor in) {
    do {
      in.skip(2); // Version.
      int bytes = in.u16() - HEADER_BYTES;
      in.skip(4); // Export time.
      int sequence = in.i32();
      IpfixMessage message =
          new IpfixMessage(new ExportSession(sender, in.u32(), false), sequence, templates);
      boolean whole = bytes <= in.remaining();
      read(message, in.slice(Math.min(bytes, in.remaining())), 0, whole);
      apply(message);
      countLosses(message.session, sequence, message.records, false);
    } while (beginsWithMessage(in));
    boolean mayBeCut = ExportFormat.of(in) == ExportFormat.IPFIX && in.remaining() > HEADER_BYTES;
    statistics.add(
        mayBeCut ? Statistic.UNREADABLE_ENDS : Statistic.UNKNOWN_RECORDS, in.isZero() ? 0 : 1);
  }

  private static boolean beginsWithMessage(Cursor in) {
    int bytes = ExportFormat.of(in) == ExportFormat.IPFIX ? in.rest().i32() & 0xffff : 0;
    return bytes >= HEADER_BYTES && bytes <= in.remaining();
  }

  void decodeNetflow9(Endpoint sender, Cursor in) {
    in.skip(2); // Version.
    int announced = in.u16();
    in.skip(8); // Uptime and export time.
    int sequence = in.i32();
    IpfixMessage message =
        new IpfixMessage(new ExportSession(sender, in.u32(), true), sequence, templates);
    read(message, in, announced, true);
    apply(message);
    statistics.add(Statistic.LOST_DATAGRAMS, losses(message.session).received(sequence, 1, false));
  }

  /** A malformed message withdraws the templates that it would have changed. */
  private void read(IpfixMessage message, Cursor sets, int announced, boolean whole) {
    try {
      message.read(sets, announced);
      Cursor.require(whole);
    } catch (MalformedDatagram e) {
      message.defined.forEach((id, template) -> {
        IpfixTemplate old = templates.find(message.session, id);
        if (old != null && !old.equals(template)) {
          define(message.session, id, IpfixTemplate.REFUSED);
        }
      });
      throw e;
    }
  }

  private void apply(IpfixMessage message) {
    ExportSession session = message.session;
    statistics.add(Statistic.UNKNOWN_RECORDS, message.unknownSets);
    statistics.add(Statistic.UNREADABLE_ENDS, message.hasUnreadableEnd ? 1 : 0);
    for (IpfixMessage.DataSet set : message.data) {
      statistics.add(
          Statistic.SETS_WITHOUT_TEMPLATE,
          set.template() == null || set.template().isRefused() ? 1 : 0);
      if (set.template() == null) {
        templates.hold(
            new WaitingSet(
                session, set.id(), message.sequence + message.records, set.content().copy()));
      }
    }
    boolean changed = false;
    for (Map.Entry<Integer, IpfixTemplate> each : message.defined.entrySet()) {
      changed |= define(session, each.getKey(), each.getValue());
    }
    if (changed) {
      release(session.exporter());
    }
    for (IpfixMessage.DataSet set : message.data) {
      if (set.template() != null) {
        readRecords(session, set.id(), set.template(), set.content(), set.records());
      }
    }
  }

  private boolean define(ExportSession session, int id, IpfixTemplate template) {
    statistics.add(template.isRefused() ? Statistic.REFUSED_TEMPLATES : Statistic.TEMPLATES, 1);
    if (template.kind() == IpfixTemplate.Kind.OPEN_VSWITCH_FLOWS) {
      // Open vSwitch 3.1 has one sequence for all domains.
      sequences.putIfAbsent(session.inAllDomains(), new LossDetector());
    }
    rates.announce(session, template);
    return templates.define(session, id, template);
  }

  private void release(String exporter) {
    WaitingSet previous = null;
    int next = 0;
    for (WaitingSet set : templates.release(exporter)) {
      boolean sameMessage =
          previous != null
              && previous.sequence() == set.sequence()
              && previous.session().equals(set.session());
      next = release(set, sameMessage ? next : set.sequence());
      previous = set;
    }
  }

  /** Returns the sequence number that follows the set's records. */
  private int release(WaitingSet set, int sequence) {
    IpfixTemplate template = Objects.requireNonNull(templates.find(set.session(), set.id()));
    if (template.isRefused()) {
      return sequence;
    }
    statistics.add(Statistic.SETS_WITHOUT_TEMPLATE, -1);
    try {
      int count = template.count(set.content());
      readRecords(set.session(), set.id(), template, set.content().rest(), count);
      countLosses(set.session(), sequence, count, true);
      return sequence + count;
    } catch (MalformedDatagram e) {
      statistics.add(Statistic.MALFORMED, 1);
      return sequence;
    }
  }

  private void readRecords(
      ExportSession session, int id, IpfixTemplate template, Cursor in, int count) {
    statistics.add(Statistic.RECORDS, count);
    for (int i = 0; i < count; i++) {
      statistics.add(Statistic.UNREADABLE_FIELDS, record.read(template, in));
      if (template.isOptions()) {
        rates.readOptions(session, template, record);
      } else {
        traffic.read(session, id, template.kind());
      }
    }
    if (!template.isRefused() && in.remaining() > ALIGNMENT_BYTES_MAX && !in.isZero()) {
      statistics.add(Statistic.PARTIAL_RECORDS, 1);
    }
  }

  /** IPFIX numbers its records, NetFlow version 9 its datagrams. */
  private void countLosses(ExportSession session, int sequence, int records, boolean heldBack) {
    if (records > 0 && !session.netflow9()) {
      statistics.add(Statistic.LOST_RECORDS, losses(session).received(sequence, records, heldBack));
    }
  }

  private LossDetector losses(ExportSession session) {
    ExportSession all = session.inAllDomains();
    return sequences.computeIfAbsent(
        sequences.containsKey(all) ? all : session, _ -> new LossDetector());
  }
}
