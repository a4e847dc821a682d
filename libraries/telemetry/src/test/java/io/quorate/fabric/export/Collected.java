package io.quorate.fabric.export;

import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.collector.Estimate;
import java.util.List;
import java.util.stream.Stream;

/** A collector that gets one datagram a second, and what it shows. */
final class Collected {
  static final Endpoint EXPORTER = new Endpoint("192.0.2.1", 40_000);

  final Collector collector = new Collector(Collector.Grouping.FLOW);
  private long nowNs;
  private int sequence;

  /** Sends an IPFIX message of domain 1. */
  Collected send(String... sets) {
    return send(EXPORTER, 1, sets);
  }

  /** The sequence numbers differ, but do not count records. */
  Collected send(Endpoint sender, long domain, String... sets) {
    return send(sender, Messages.ipfix(domain, sequence++, sets));
  }

  Collected send(byte[] datagram) {
    return send(EXPORTER, datagram);
  }

  Collected send(Endpoint sender, byte[] datagram) {
    nowNs += 1_000_000_000;
    collector.accept(nowNs, sender, datagram);
    return this;
  }

  /** Packets and bytes of all rows, like {@code 10 5000}; a ? marks a lower bound. */
  String total() {
    List<Collector.Row> rows = collector.totals();
    return sum(rows.stream().map(each -> each.traffic().packets()).toList())
        + " "
        + sum(rows.stream().map(each -> each.traffic().bytes()).toList());
  }

  private static String sum(List<Estimate> estimates) {
    return Math.round(estimates.stream().mapToDouble(Estimate::value).sum())
        + (estimates.stream().anyMatch(each -> each.high() == Estimate.UNBOUNDED) ? "?" : "");
  }

  List<Sample.Key> keys() {
    return collector.totals().stream().map(Collector.Row::key).toList();
  }

  List<String> flows() {
    return keys().stream().map(each -> each.flow().toString()).toList();
  }

  long count(Statistic statistic) {
    return collector.decoder().statistics().get(statistic);
  }

  List<Statistic> warnings() {
    return Stream.of(Statistic.values())
        .filter(each -> count(each) != 0 && !each.warning().isEmpty())
        .toList();
  }
}
