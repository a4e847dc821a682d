package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.EtherType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps a frame to one of the fabric's services: a Paxos message by its group id, an IP packet by
 * the address of the service or one of its hosts.
 */
public final class Classifier {

  private final int services;
  private final Map<Integer, Integer> indexOfGroup = new LinkedHashMap<>();
  private final Map<Integer, Integer> indexOfIpv4 = new LinkedHashMap<>();

  public Classifier(Fabric fabric) {
    this.services = fabric.services().size();
    for (Fabric serviceFabric : services == 1 ? List.<Fabric>of() : fabric.perService()) {
      int index = indexOfGroup.size();
      indexOfGroup.put(serviceFabric.group().id(), index);
      indexOfIpv4.put(serviceFabric.service().ipv4(), index);
      for (Host host : fabric.hosts()) {
        if (serviceFabric.serves(host)) {
          indexOfIpv4.put(host.ipv4(), index);
        }
      }
    }
  }

  /**
   * Returns the index of the frame's service. An unrelated frame gets 0, and the first service's
   * programs reject it.
   */
  public int serviceIndexOf(byte[] frame) {
    if (services == 1 || !Ethernet.isWhole(frame)) {
      return 0;
    }
    if (EtherType.of(Ethernet.type(frame)) != null) {
      int group = Decoder.group(frame, Ethernet.HEADER_BYTES, frame.length);
      return indexOfGroup.getOrDefault(group, 0);
    }
    int ip = Ipv4.at(frame);
    if (ip < 0) {
      return 0;
    }
    int index = indexOfIpv4.getOrDefault(Ipv4.destination(frame, ip), -1);
    return index >= 0 ? index : indexOfIpv4.getOrDefault(Ipv4.source(frame, ip), 0);
  }
}
