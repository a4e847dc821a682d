package io.quorate.sim;

import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.report.LostFrames.Cause;
import java.util.List;

/** Collects the frames that the links, switches and hosts of a simulated fabric have lost. */
public final class SimulatedLosses {

  private SimulatedLosses() {}

  public static LostFrames of(SimulatedFabric fabric) {
    LostFrames lost = new LostFrames();
    lost.addAll(fabric.lostByRemovedParts);
    fabric.cables().forEach(each -> add(each, lost));
    fabric.switches().values().forEach(each -> add(each, lost));
    fabric.hosts().values().forEach(each -> add(each, lost));
    return lost;
  }

  static void add(Cable cable, LostFrames lost) {
    for (Lane lane : List.of(cable.forth(), cable.back())) {
      for (DropReason reason : DropReason.values()) {
        lost.add(Cause.of(reason), lane.name(), lane.dropped(reason));
      }
    }
  }

  static void add(SwitchNode node, LostFrames lost) {
    lost.add(Cause.SWITCH_DOWN, node.name(), node.framesLostWhileDown());
    lost.add(Cause.SWITCH_QUEUE, node.name(), node.messagesOverflowed());
    lost.add(Cause.TABLES, node.name(), node.framesLostInTables());
    node.instances().forEach(each -> lost.add(Cause.FAULT, node.name(), each.inbox.lost()));
  }

  static void add(HostNode host, LostFrames lost) {
    for (HostCount count : HostCount.values()) {
      switch (count) {
        case SOCKET_FULL, ARP_QUEUE_FULL ->
            lost.add(Cause.HOST_QUEUE, host.name(), host.count(count));
        case TOO_LONG -> lost.add(Cause.MTU, host.name(), host.count(count));
        case BAD_IP_CHECKSUM,
            BAD_ICMP_CHECKSUM,
            BAD_DATAGRAM,
            NOT_REASSEMBLED,
            PORT_UNREACHABLE,
            HOST_UNREACHABLE,
            NO_ROUTE ->
            lost.add(Cause.HOST, host.name(), host.count(count));
        case FRAMES_IN,
            FRAMES_OUT,
            NOT_FOR_US,
            UNKNOWN_PROTOCOL,
            WRONG_ADDRESS,
            FRAGMENTS,
            DATAGRAMS_IN,
            DATAGRAMS_OUT,
            UNREACHABLE_IN,
            ECHOES_ANSWERED,
            ECHO_REPLIES_IN,
            ARP_REQUESTS -> {}
      }
    }
  }
}
