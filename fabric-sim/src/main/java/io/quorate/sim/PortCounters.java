package io.quorate.sim;

import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.export.CounterRecord;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.sampling.CounterPoller;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The sFlow interface counters of a simulated switch port. */
final class PortCounters implements Tap {
  private static final int ETHERNET_CSMACD = 6;
  private static final int FULL_DUPLEX = 1;
  private static final int ADMIN_UP = 1;
  private static final int OPER_UP = 2;
  private static final int FCS_BYTES = 4;

  private static final class Direction {
    private long octets;
    private long unicast;
    private long multicast;
    private long broadcast;

    void count(byte[] frame) {
      long to = Ethernet.destination(frame);
      octets += frame.length + FCS_BYTES;
      if (to == MacAddress.BROADCAST) {
        broadcast++;
      } else if (MacAddress.isGroup(to)) {
        multicast++;
      } else {
        unicast++;
      }
    }

    void read(String prefix, Map<String, Object> values) {
      values.put(prefix + "Octets", octets);
      values.put(prefix + "UcastPkts", unicast);
      values.put(prefix + "MulticastPkts", multicast);
      values.put(prefix + "BroadcastPkts", broadcast);
    }
  }

  private final int datapathId;
  private final Switch.Port port;
  private final long bitsPerSecond;
  private final Lane outgoing;
  private final Direction in = new Direction();
  private final Direction out = new Direction();
  private long discards;

  private PortCounters(int datapathId, Switch.Port port, long bitsPerSecond, Lane outgoing) {
    this.datapathId = datapathId;
    this.port = port;
    this.bitsPerSecond = bitsPerSecond;
    this.outgoing = outgoing;
  }

  /** Starts counting on a port. */
  static CounterPoller poller(
      SimulatedFabric fabric, SwitchNode node, int datapathId, Switch.Port port) {
    Lane lane = Objects.requireNonNull(node.lane(port.number()));
    Cable cable =
        fabric.cables().stream()
            .filter(each -> each.forth().equals(lane) || each.back().equals(lane))
            .findFirst()
            .orElseThrow();
    Link link = fabric.description().links().get(fabric.cables().indexOf(cable));
    PortCounters counters = new PortCounters(datapathId, port, link.bitsPerSecond(), lane);
    cable.forth().addWatcher(counters);
    cable.back().addWatcher(counters);
    return new CounterPoller(
        port.number(),
        List.of(
            CounterRecord.INTERFACE,
            CounterRecord.ETHERNET,
            CounterRecord.OPENFLOW_PORT,
            CounterRecord.PORT_NAME),
        counters::read);
  }

  private void read(Map<String, Object> values) {
    values.put("ifIndex", port.number());
    values.put("ifType", ETHERNET_CSMACD);
    values.put("ifSpeed", bitsPerSecond);
    values.put("ifDirection", FULL_DUPLEX);
    values.put("ifStatus", outgoing.carrier() ? ADMIN_UP | OPER_UP : ADMIN_UP);
    in.read("ifIn", values);
    out.read("ifOut", values);
    values.put("ifOutDiscards", discards);
    values.put("datapathId", datapathId);
    values.put("portNumber", port.number());
    values.put("portName", port.name());
  }

  @Override
  public void sent(Lane lane, byte[] frame) {
    if (lane.equals(outgoing)) {
      out.count(frame);
    }
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    if (!lane.equals(outgoing)) {
      in.count(frame);
    }
  }

  @Override
  public void dropped(Lane lane, byte[] frame, DropReason reason) {
    if (lane.equals(outgoing)) {
      discards++;
    }
  }
}
