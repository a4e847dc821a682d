package io.quorate.store.service;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.node.Node;
import io.quorate.trunk.ClockSample;
import io.quorate.trunk.PeerStats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The meters of disk, peers and calls that etcd's standard alerts read. They are written as text,
 * since Micrometer has no histogram of counts that are kept elsewhere. Not thread-safe.
 */
final class AlertMeters {

  private static final String SYNCS = "etcd_disk_wal_fsync_duration_seconds";
  private static final String CALLS = "grpc_server_handling_seconds";
  private static final String ROUND_TRIPS = "etcd_network_peer_round_trip_time_seconds";
  private static final String UNSENT = "etcd_network_peer_sent_failures_total";

  private final Node node;
  private final MeterRegistry ofNode;
  private final CallCounts calls;
  private final Map<Integer, Durations> roundTrips = new HashMap<>();

  AlertMeters(Node node, MeterRegistry ofNode, CallCounts calls) {
    this.node = node;
    this.ofNode = ofNode;
    this.calls = calls;
  }

  /**
   * One scrape's lines.
   *
   * @param members the present ones; a former member must raise no alert
   */
  String scrape(List<Integer> members) {
    StringBuilder out = new StringBuilder();
    writeSyncs(out);
    describe(CALLS, "histogram", "How long calls with one answer took", out);
    calls.byMethod().forEach((method, counts) -> writeCalls(method, counts.durations(), out));
    roundTrips.keySet().retainAll(members);
    List<PeerStats> peers =
        node.peers().stream().filter(each -> members.contains(each.id())).toList();
    describe(ROUND_TRIPS, "histogram", "The round trip to a member, sampled at each scrape", out);
    peers.forEach(peer -> writeRoundTrips(peer, out));
    describe(UNSENT, "counter", "Messages that could not be sent to a member", out);
    peers.forEach(peer -> out.append("%s{%s} %s\n".formatted(UNSENT, label(peer), peer.dropped())));
    return out.toString();
  }

  private void writeSyncs(StringBuilder out) {
    FunctionTimer all = ofNode.get("quorate.log.sync").functionTimer();
    describe(SYNCS, "histogram", "How long syncs of the log took", out);
    Durations.write(
        SYNCS,
        "",
        bucket -> (long) (bucket == Durations.BOUNDS ? all.count() : syncsWithin(bucket)),
        all.totalTime(TimeUnit.SECONDS),
        out);
  }

  private double syncsWithin(int bucket) {
    return ofNode
        .get("quorate.log.syncs.within")
        .tag("seconds", Durations.seconds(bucket))
        .functionCounter()
        .count();
  }

  private static void writeCalls(MethodDescriptor method, Durations durations, StringBuilder out) {
    if (!method.isServerStreaming()) {
      String labels =
          "grpc_method=\"%s\",grpc_service=\"%s\",grpc_type=\"unary\""
              .formatted(method.getName(), method.getService().getFullName());
      durations.write(CALLS, labels, out);
    }
  }

  private void writeRoundTrips(PeerStats peer, StringBuilder out) {
    Durations durations = roundTrips.computeIfAbsent(peer.id(), _ -> new Durations());
    ClockSample sample = peer.clock();
    if (sample != null) {
      durations.add(TimeUnit.MICROSECONDS.toNanos(sample.roundTripMicros()));
    }
    durations.write(ROUND_TRIPS, label(peer), out);
  }

  private static String label(PeerStats peer) {
    return "To=\"" + Integer.toHexString(peer.id()) + "\"";
  }

  private static void describe(String name, String type, String help, StringBuilder out) {
    out.append("# HELP %1$s %3$s\n# TYPE %1$s %2$s\n".formatted(name, type, help));
  }
}
