package io.quorate.sim.explore;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The entries of a scope, in a shipped packet log that never changes again. */
final class VoteLog {
  final OrderedPackets packets;

  private final VoteScope scope;
  private final Fabric fabric;
  private final List<Long> offsets = new ArrayList<>(List.of(0L));

  VoteLog(VoteScope scope, Fabric fabric) {
    this.scope = scope;
    this.fabric = fabric;
    VoteSwitch member = new VoteSwitch(fabric, "S1", false);
    this.packets = new OrderedPackets(member.site.setup, true, member, () -> {});
    for (int slot = 0; slot < size(); slot++) {
      packets.delivered(
          new LogEntry.Position(slot, 0), true, packet(word(slot).equals("retry") ? 0 : slot));
      offsets.add(packets.log.end());
    }
    var _ = packets.merge();
  }

  private byte[] packet(int id) {
    int client = fabric.host("c1").ipv4();
    byte[] payload = VoteSwitch.bytes(id + " " + word(id));
    byte[] frame = Udp.frame(1, 2, client, fabric.service().ipv4(), 4_000, 7_000, payload);
    return Arrays.copyOfRange(frame, Ethernet.HEADER_BYTES, frame.length);
  }

  int size() {
    return scope.log().size();
  }

  /** The scope's word for an entry; empty behind the last one. */
  String word(int index) {
    return index < scope.log().size() ? scope.log().get(index) : "";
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
}
