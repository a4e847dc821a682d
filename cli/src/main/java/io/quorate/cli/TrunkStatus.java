package io.quorate.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.base.unit.SizeUnits;
import io.quorate.trunk.ClockSample;
import io.quorate.trunk.PeerStats;
import io.quorate.trunk.Refusal;
import io.quorate.trunk.Traffic;
import io.quorate.trunk.udp.RelayEndpoint;
import io.quorate.trunk.udp.RelayStats;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
                .flatMap(
                    peer ->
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
              + " more endpoints; --json shows all");
    }
    stats.trunk().peers().stream()
        .filter(peer -> !peer.up())
        .forEach(peer -> notes.add("peer " + peer.id() + " is down: " + peer.downReason()));
    stats
        .trunk()
        .refusals()
        .forEach(
            (kind, count) -> {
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
    List<List<String>> rows =
        Stream.concat(Stream.of(List.of(headings.split(" ", -1))), body).toList();
    String format =
        IntStream.range(0, rows.getFirst().size())
            .map(
                column ->
                    rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow())
            .mapToObj(width -> "%" + width + "s")
            .collect(Collectors.joining("  "));
    return rows.stream()
        .map(row -> format.formatted(row.toArray()).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  static String json(RelayStats stats) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
      json.writeStartObject();
      json.writeArrayFieldStart("peers");
      for (PeerStats peer : stats.trunk().peers()) {
        writePeer(json, peer);
      }
      json.writeEndArray();
      json.writeArrayFieldStart("endpoints");
      for (RelayEndpoint endpoint : stats.endpoints()) {
        writeEndpoint(json, endpoint);
      }
      json.writeEndArray();
      json.writeObjectFieldStart("refusals");
      for (Map.Entry<Refusal, Long> refusal : stats.trunk().refusals().entrySet()) {
        json.writeNumberField(refusal.getKey().label().replace(' ', '-'), refusal.getValue());
      }
      json.writeEndObject();
      json.writeNumberField("datagrams-dropped", stats.dropped());
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text + "\n";
  }

  private static void writePeer(JsonGenerator json, PeerStats peer) throws IOException {
    json.writeStartObject();
    json.writeNumberField("id", peer.id());
    json.writeStringField("address", Objects.toString(peer.address(), null));
    json.writeStringField("state", state(peer));
    json.writeStringField("down-reason", peer.downReason());
    json.writeNumberField("process-id", peer.processId());
    json.writeNumberField("connections", peer.connections());
    json.writeNumberField("queued-bytes", peer.queuedBytes());
    json.writeNumberField("acknowledged", peer.acknowledged());
    json.writeNumberField("refused", peer.refused());
    json.writeNumberField("dropped", peer.dropped());
    if (peer.clock() != null) {
      json.writeNumberField("round-trip-us", peer.clock().roundTripMicros());
      json.writeNumberField("clock-offset-us", peer.clock().offsetMicros());
    }
    writeTraffic(json, "sent", peer.sent());
    writeTraffic(json, "received", peer.received());
    json.writeEndObject();
  }

  private static void writeTraffic(JsonGenerator json, String name, Traffic traffic)
      throws IOException {
    json.writeObjectFieldStart(name);
    json.writeNumberField("messages", traffic.messages());
    json.writeNumberField("frames", traffic.frames());
    json.writeNumberField("plain-bytes", traffic.plainBytes());
    json.writeNumberField("wire-bytes", traffic.wireBytes());
    json.writeEndObject();
  }

  private static void writeEndpoint(JsonGenerator json, RelayEndpoint endpoint) throws IOException {
    json.writeStartObject();
    json.writeNumberField("trunk", endpoint.trunk());
    json.writeNumberField("id", endpoint.id());
    json.writeStringField("udp", endpoint.address().toString());
    json.writeBooleanField("autobound", endpoint.autobound());
    json.writeNumberField("datagrams", endpoint.datagrams());
    json.writeEndObject();
  }
}
