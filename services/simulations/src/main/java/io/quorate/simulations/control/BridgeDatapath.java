package io.quorate.simulations.control;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.fabric.flow.Datapath;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Vxlan;
import io.quorate.fabric.run.Figure;
import io.quorate.sim.HostNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The tables and interfaces of one Open vSwitch bridge. Its VXLAN port uses the host's address. */
final class BridgeDatapath implements Datapath {
  static final int TUNNEL_PORT = 1;
  static final String UPLINK = "eth1";

  /** An interface, and where the frames go that leave by it. */
  record Attached(InterfaceRecord described, Consumer<byte[]> wire) {}

  final Pipeline pipeline = new Pipeline(this);
  private final RunScope scope;
  private final HostNode host;
  private final BridgeBfd bfd;
  private final BiConsumer<byte[], PacketIn> packetIns;
  private final Map<String, Attached> byName = new TreeMap<>();
  private final Map<Integer, Attached> byNumber = new TreeMap<>();
  private boolean isForwarding = true;

  /** During {@link #answersTo}, what leaves by the uplink. */
  private @Nullable List<byte[]> answers;

  BridgeDatapath(
      RunScope scope, HostNode host, BridgeBfd bfd, BiConsumer<byte[], PacketIn> packetIns) {
    this.bfd = bfd;
    this.scope = scope;
    this.host = host;
    this.packetIns = packetIns;
    String name = host.host().attachedTo();
    put(new InterfaceRecord(name, "vxlan0", TUNNEL_PORT, "", true, true, ""), _ -> {});
    host.addHandler(this::decapsulate);
  }

  void setForwarding(boolean on) {
    isForwarding = on;
  }

  /** Adds or replaces an interface, whose number must be free. */
  void put(InterfaceRecord described, Consumer<byte[]> wire) {
    remove(described.name());
    Attached attached = new Attached(described, wire);
    byName.put(described.name(), attached);
    Attached other = byNumber.put(described.ofport(), attached);
    assert other == null : "two interfaces have one number";
  }

  void remove(String name) {
    Attached removed = byName.remove(name);
    if (removed != null) {
      byNumber.remove(removed.described.ofport());
    }
  }

  List<InterfaceRecord> interfaces() {
    return byName.values().stream().map(Attached::described).toList();
  }

  boolean has(int port) {
    return byNumber.containsKey(port);
  }

  /** A frame arrives at an interface. */
  void receive(String name, byte[] frame) {
    Attached at = byName.get(name);
    if (at != null && at.described.up()) {
      process(frame, at.described.ofport(), TunnelKey.NONE, 0);
    }
  }

  /** What the bridge would send back if a frame came by its uplink. Nothing leaves. */
  List<byte[]> answersTo(byte[] frame) {
    List<byte[]> kept = new ArrayList<>();
    answers = kept;
    receive(UPLINK, frame);
    answers = null;
    return kept;
  }

  void process(byte[] frame, int inPort, TunnelKey tunnel, int table) {
    if (isForwarding) {
      if (pipeline.nextExpiryNs() <= scope.nowNs()) {
        pipeline.expire(scope.nowNs());
      }
      pipeline.process(frame, inPort, tunnel, table, scope.nowNs());
    }
  }

  private boolean decapsulate(byte[] outer, int ip) {
    int at = Vxlan.at(outer);
    if (at >= 0 && Vxlan.vni(outer, at) == 0) {
      if (isForwarding) {
        bfd.receive(Ipv4.source(outer, ip), Vxlan.inner(outer, at));
      }
    } else if (at >= 0) {
      scope.count(Figure.TUNNELLED);
      TunnelKey key =
          new TunnelKey(Vxlan.vni(outer, at), Ipv4.source(outer, ip), Ipv4.destination(outer, ip));
      process(Vxlan.inner(outer, at), TUNNEL_PORT, key, 0);
    }
    return at >= 0;
  }

  @Override
  public void output(int port, byte[] frame) {
    Attached to = byNumber.get(port);
    if (to == null || !to.described.up()) {
      return;
    }
    if (answers == null) {
      to.wire.accept(frame);
    } else if (to.described.name().equals(UPLINK)) {
      answers.add(frame);
    }
  }

  @Override
  public void output(int port, byte[] frame, TunnelKey tunnel) {
    int to = tunnel.destination();
    if (port != TUNNEL_PORT) {
      output(port, frame);
    } else if (to != 0 && to != host.ipv4() && answers == null) {
      int vni = (int) tunnel.id() & Vxlan.VNI_MAX;
      host.sendIp(Vxlan.frame(host.mac(), host.ipv4(), to, vni, frame), to);
    }
  }

  @Override
  public void toController(byte[] frame, PacketIn about) {
    // By default OpenFlow 1.3 does not report packets that dec_ttl drops.
    if (about.reason() != PacketIn.INVALID_TTL && answers == null) {
      packetIns.accept(frame, about);
    }
  }

  @Override
  public Verdict run(int program, Frame frame, int inPort) {
    return Verdict.STOP;
  }

  @Override
  public boolean isLive(int port) {
    Attached attached = byNumber.get(port);
    return attached != null && attached.described.up();
  }

  @Override
  public int[] ports() {
    return byNumber.keySet().stream().mapToInt(Integer::intValue).toArray();
  }
}
