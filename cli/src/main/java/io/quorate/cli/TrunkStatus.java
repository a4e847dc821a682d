package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.report.Columns;
import io.quorate.trunk.ClockSample;
import io.quorate.trunk.PeerStats;
import io.quorate.trunk.Traffic;
import io.quorate.trunk.udp.RelayEndpoint;
import io.quorate.trunk.udp.RelayStats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The counters of a relay, as tables and as JSON. */
final class TrunkStatus {

  private static final int ENDPOINT_ROWS_MAX = 10;

  private TrunkStatus() {}

  static String text(RelayStats stats) {
    List<PeerStats> peers = stats.trunk().peers();
    StringJoiner text = new StringJoiner("\n");
    text.add(
        table(
            "peer address state pid connects rtt clock queued dropped refused",
            peers.stream().map(TrunkStatus::peerRow)));
    text.add(
        table(
            "peer direction messages frames plain wire ratio acknowledged",
            peers.stream()
                .flatMap(peer ->
                    Stream.of(
                        trafficRow(peer.id(), "sent", peer.sent(), count(peer.acknowledged())),
                        trafficRow(peer.id(), "received", peer.received(), "")))));
    if (!stats.endpoints().isEmpty()) {
      text.add(
          table(
              "trunk endpoint udp bound datagrams",
              stats.endpoints().stream().limit(ENDPOINT_ROWS_MAX).map(TrunkStatus::endpointRow)));
    }
    return text + notes(stats);
  }

  private static String notes(RelayStats stats) {
    List<String> notes = new ArrayList<>();
    if (stats.endpoints().size() > ENDPOINT_ROWS_MAX) {
      notes.add(
          "and "
              + (stats.endpoints().size() - ENDPOINT_ROWS_MAX)
              + " more; --json shows all endpoints");
    }
    stats.trunk().peers().stream()
        .filter(peer -> !peer.up())
        .forEach(peer -> notes.add("peer " + peer.id() + " is down: " + peer.downReason()));
    stats
        .trunk()
        .refusals()
        .forEach((kind, count) -> {
          if (count > 0) {
            notes.add(kind.label() + ": " + count(count));
          }
        });
    if (stats.dropped() > 0) {
      notes.add("datagrams dropped: " + count(stats.dropped()));
    }
    return notes.isEmpty() ? "" : "\n" + String.join("\n", notes) + "\n";
  }

  private static String state(PeerStats peer) {
    if (!peer.up()) {
      return "down";
    }
    return peer.writable() ? "up" : "congested";
  }

  private static List<String> peerRow(PeerStats peer) {
    ClockSample clock = peer.clock();
    return List.of(
        Integer.toString(peer.id()),
        Objects.toString(peer.address(), "-"),
        state(peer),
        peer.up() ? Integer.toString(peer.processId()) : "-",
        count(peer.connections()),
        clock == null ? "-" : String.format(Locale.ROOT, "%.2fms", clock.roundTripMicros() / 1e3),
        clock == null ? "-" : String.format(Locale.ROOT, "%+.2fms", clock.offsetMicros() / 1e3),
        SizeUnits.format(peer.queuedBytes()),
        count(peer.dropped()),
        count(peer.refused()));
  }

  private static List<String> trafficRow(
      int peer, String direction, Traffic traffic, String acknowledged) {
    return List.of(
        Integer.toString(peer),
        direction,
        count(traffic.messages()),
        count(traffic.frames()),
        SizeUnits.format(traffic.plainBytes()),
        SizeUnits.format(traffic.wireBytes()),
        String.format(Locale.ROOT, "%.2f", traffic.compressionRatio()),
        acknowledged);
  }

  private static List<String> endpointRow(RelayEndpoint endpoint) {
    return List.of(
        Integer.toString(endpoint.trunk()),
        Integer.toString(endpoint.id()),
        endpoint.address().toString(),
        endpoint.autobound() ? "auto" : "file",
        count(endpoint.datagrams()));
  }

  private static String count(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  private static String table(String headings, Stream<List<String>> body) {
    return Columns.rightAligned(
        Stream.concat(Stream.of(List.of(headings.split(" ", -1))), body).toList());
  }

  static String json(RelayStats stats) {
    Map<String, Long> refusals = new LinkedHashMap<>();
    stats
        .trunk()
        .refusals()
        .forEach((kind, count) -> refusals.put(kind.label().replace(' ', '-'), count));
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("peers", stats.trunk().peers().stream().map(TrunkStatus::peerJson).toList());
    json.put("endpoints", stats.endpoints().stream().map(TrunkStatus::endpointJson).toList());
    json.put("refusals", refusals);
    json.put("datagrams-dropped", stats.dropped());
    return JsonText.write(json) + "\n";
  }

  private static Map<String, @Nullable Object> peerJson(PeerStats peer) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", peer.id());
    json.put("address", Objects.toString(peer.address(), null));
    json.put("state", state(peer));
    json.put("down-reason", peer.downReason());
    json.put("process-id", peer.processId());
    json.put("connections", peer.connections());
    json.put("queued-bytes", peer.queuedBytes());
    json.put("acknowledged", peer.acknowledged());
    json.put("refused", peer.refused());
    json.put("dropped", peer.dropped());
    if (peer.clock() != null) {
      json.put("round-trip-us", peer.clock().roundTripMicros());
      json.put("clock-offset-us", peer.clock().offsetMicros());
    }
    json.put("sent", trafficJson(peer.sent()));
    json.put("received", trafficJson(peer.received()));
    return json;
  }

  private static Map<String, Object> trafficJson(Traffic traffic) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("messages", traffic.messages());
    json.put("frames", traffic.frames());
    json.put("plain-bytes", traffic.plainBytes());
    json.put("wire-bytes", traffic.wireBytes());
    return json;
  }

  private static Map<String, Object> endpointJson(RelayEndpoint endpoint) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("trunk", endpoint.trunk());
    json.put("id", endpoint.id());
    json.put("udp", endpoint.address().toString());
    json.put("autobound", endpoint.autobound());
    json.put("datagrams", endpoint.datagrams());
    return json;
  }
}
