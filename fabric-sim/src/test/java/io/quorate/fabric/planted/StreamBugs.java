package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of clients' TCP connections, which only the workload {@code redis} has. */
final class StreamBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named("input-taken-twice", "A server gets the bytes of a segment that was sent again.")
              .in(
                  "hosts/stream/ServerConnection",
                  "if (known < data.bytes().length) {",
                  "if (data.bytes().length > 0) { known = 0;"),
          named(
                  "parcel-acknowledged-half-written",
                  "A parcel counts as delivered once the client's socket has taken a part of it.")
              .in(
                  "hosts/stream/EdgeConnection",
                  "boolean isWhole = written + count == bytes.length;",
                  "boolean isWhole = count > 0 || bytes.length == 0;"),
          named(
                  "reset-shown-as-end",
                  "A client sees a clean end where its server has reset the connection.")
              .in("hosts/stream/EdgeConnection", "if (next.has(Segment.RESET)) {", "if (false) {"),
          named(
                  "joined-with-stale-offsets",
                  "A joined entry counts its offsets and parcels from those of the entry before.")
              .in(
                  "hosts/stream/Joined",
                  "Arrays.fill(previous, 0);",
                  "Arrays.fill(previous, 0, 3, 0); previous[5] = 0;"),
          named(
                  "long-segment-cut-wrongly",
                  "Each piece of a long segment is repeated with the segment's first bytes.")
              .in(
                  "hosts/stream/EdgeConnection",
                  "Arrays.copyOfRange(bytes, at, end)",
                  "Arrays.copyOf(bytes, end - at)"),
          named("saved-with-connections", "A server is saved without a cut, with connections open.")
              .in("hosts/supervision/HostSaves", "site.hasStreams &&", "false &&"),
          named(
                  "dead-edge-not-swept",
                  "The heartbeat of an edge that has restarted closes none of its old connections.")
              .in(
                  "hosts/stream/ServerStreams",
                  "drop(ofEdge.and(each -> each.number < number), program);",
                  ""));

  private StreamBugs() {}
}
