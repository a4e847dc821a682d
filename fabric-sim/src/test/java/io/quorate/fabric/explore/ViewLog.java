package io.quorate.fabric.explore;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.hosts.log.LogEntry;
import io.quorate.fabric.hosts.log.OrderedPackets;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The first entries of a scope's log, in a shipped packet log that never changes again. A log ends
 * before a view, since a member that lacks a request behaves as if its server were slow. Equal logs
 * are one object.
 */
final class ViewLog {
  final OrderedPackets packets;

  /** The index of the first entry behind the latest view. */
  final int viewEnd;

  private final ViewScope scope;
  private final Fabric fabric;
  private final List<byte[]> values;
  private final List<Long> offsets = new ArrayList<>(List.of(0L));
  private final Map<String, ViewLog> longer = new TreeMap<>();

  ViewLog(ViewScope scope, Fabric fabric) {
    this(scope, fabric, List.of());
  }

  private ViewLog(ViewScope scope, Fabric fabric, List<byte[]> upToView) {
    this.scope = scope;
    this.fabric = fabric;
    this.viewEnd = upToView.size();
    this.values = new ArrayList<>(upToView);
    while (size() < scope.log().size() && !isView(size())) {
      values.add(packet(word(size()).equals("retry") ? 0 : size()));
    }
    ViewSwitch member = new ViewSwitch(fabric, "S1", false);
    this.packets = new OrderedPackets(member.site.setup, member, () -> {});
    for (int slot = 0; slot < size(); slot++) {
      packets.delivered(new LogEntry.Position(slot, 0), true, values.get(slot));
      offsets.add(packets.log.end());
    }
    var _ = packets.merge();
  }

  private byte[] packet(int id) {
    int client = fabric.host("c1").ipv4();
    byte[] payload = ViewSwitch.bytes(id + " " + word(id));
    byte[] frame = Udp.frame(1, 2, client, fabric.service().ipv4(), 4_000, 7_000, payload);
    return Arrays.copyOfRange(frame, Ethernet.HEADER_BYTES, frame.length);
  }

  int size() {
    return values.size();
  }

  /** The scope's word for an entry, which need not be ordered yet; empty behind the last one. */
  String word(int index) {
    return index < scope.log().size() ? scope.log().get(index) : "";
  }

  boolean isView(int index) {
    return List.of("seal", "alone", "all").contains(word(index));
  }

  boolean hasViewOf(int host) {
    return offsets.stream().anyMatch(each -> packets.views.at(each).host() == host);
  }

  long offset(int index) {
    return offsets.get(index);
  }

  int index(long offset) {
    return offsets.indexOf(offset);
  }

  /** A retry has the number of its original. */
  Request request(int index) {
    LogEntry entry = Objects.requireNonNull(packets.log.peek(offset(index)));
    long number = word(index).equals("retry") ? 1 : entry.number();
    return Request.of(offset(index), number, entry.packet());
  }

  /** This log with the next view and the requests behind it. */
  ViewLog then(byte[] proposal) {
    return longer.computeIfAbsent(
        ViewSwitch.text(proposal),
        _ ->
            new ViewLog(
                scope, fabric, Stream.concat(values.stream(), Stream.of(proposal)).toList()));
  }

  /** As {@link #then}, for a seal or a view of all hosts, which any member may propose. */
  ViewLog thenNextView() {
    return then(
        packets.views.latest().proposal(word(size()).equals("seal") ? View.SEAL : View.ALL, 0));
  }

  /** This log with the next view of a longer one. */
  ViewLog towards(ViewLog whole) {
    return then(whole.values.get(size()));
  }
}
