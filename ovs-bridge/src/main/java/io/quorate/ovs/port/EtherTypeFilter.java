package io.quorate.ovs.port;

import java.util.List;

/** A socket filter that lets only some EtherTypes through. */
final class EtherTypeFilter {
  static final int TYPE_AT = 12;

  private EtherTypeFilter() {}

  static void attach(PacketSocket socket, List<Integer> etherTypes) {
    if (etherTypes.isEmpty()) {
      return;
    }
    SocketFilter filter = new SocketFilter().load(SocketFilter.LOAD_SHORT, TYPE_AT);
    for (int i = 0; i < etherTypes.size(); i++) {
      // Found: over the remaining comparisons and the refusal, to the last instruction.
      filter.compare(etherTypes.get(i), etherTypes.size() - i, 0);
    }
    filter.reject().accept().attach(socket, "attaching the EtherType filter", "");
  }
}
