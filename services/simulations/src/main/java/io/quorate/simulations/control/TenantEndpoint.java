package io.quorate.simulations.control;

import io.quorate.fabric.Host;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.sim.Cable;
import io.quorate.sim.FabricNode;
import io.quorate.sim.HostNode;
import java.util.function.Consumer;

/** A host on a cable, which sends numbered datagrams and answers those that it gets. */
abstract class TenantEndpoint implements FabricNode {
  private static final int MTU_BYTES = 1500;
  private static final long CABLE_NS = 20_000;
  private static final int QUEUE_FRAMES = 256;

  final HostNode stack;
  private final TrafficCheck traffic;
  private final Cable cable;

  /** {@code wire} gets the frames that the host sends. */
  TenantEndpoint(RunScope scope, TrafficCheck traffic, Host host, Consumer<byte[]> wire) {
    this.traffic = traffic;
    this.stack = new HostNode(scope.simulator, scope.random("endpoint"), host, MTU_BYTES);
    Latency latency = new Latency.Constant(CABLE_NS);
    Link link =
        new Link(host.name(), host.name(), host.attachedTo(), latency, 0, QUEUE_FRAMES, 0, false);
    FabricNode far =
        new FarEnd(
            host.attachedTo(),
            frame -> {
              if (sends()) {
                wire.accept(frame);
              }
            });
    cable = new Cable(scope.simulator, scope.random("cable"), link, MTU_BYTES, this, 1, far, 1);
    stack.attach(cable.forth());
    stack.addHandler(this::take);
  }

  private record FarEnd(String name, Consumer<byte[]> wire) implements FabricNode {
    @Override
    public void receive(int port, byte[] frame) {
      wire.accept(frame);
    }

    @Override
    public void carrierChanged(int port, boolean up) {}
  }

  /** The tenant whose frames it may get. */
  abstract String tenant();

  /** False while it stands still. */
  boolean sends() {
    return true;
  }

  /** Puts a frame on the cable towards the host. */
  final void deliver(byte[] frame) {
    cable.back().send(frame);
  }

  /** Empties its ARP cache, as time would. */
  final void forgetNeighbours() {
    cable.takeDown();
    cable.bringUp();
  }

  private boolean take(byte[] frame, int ip) {
    TrafficCheck.Datagram datagram = traffic.datagramIn(frame);
    if (datagram != null && Ipv4.destination(frame, ip) == stack.ipv4()) {
      int udp = Udp.at(frame, ip);
      byte[] answer = traffic.received(this, datagram);
      if (answer != null) {
        int from = Udp.destinationPort(frame, udp);
        stack.send(from, Ipv4.source(frame, ip), Udp.sourcePort(frame, udp), answer);
      }
    }
    return datagram != null;
  }

  @Override
  public final String name() {
    return stack.name();
  }

  @Override
  public final void carrierChanged(int port, boolean up) {
    stack.carrierChanged(port, up);
  }

  @Override
  public final String toString() {
    return name();
  }
}
