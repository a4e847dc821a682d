package io.quorate.sim;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.FabricView;
import java.util.function.BooleanSupplier;

/**
 * One end of BFD (RFC 5880) on a link, as Open vSwitch runs it below the flow tables. The port is
 * live while both ends have heard the other within three intervals.
 */
final class BfdSession {
  private static final int DETECT_MULTIPLIER = 3;
  private static final int UDP_PORT = 3784;
  private static final int SOURCE_PORT = 49_152;
  private static final int PACKET_BYTES = 24;
  private static final int VERSION_1 = 1 << 5;
  private static final int STATE_DOWN = 1 << 6;
  private static final int STATE_UP = 3 << 6;

  // The defaults of ovs-vswitchd.conf.db(5).
  private static final long DESTINATION_MAC = 0x0023_2000_0001L;
  private static final int SOURCE_IP = Ipv4Address.parse("169.254.1.1");
  private static final int DESTINATION_IP = Ipv4Address.parse("169.254.1.0");

  private final Simulator simulator;
  private final BooleanSupplier running;
  private final Lane out;
  private final long intervalNs;
  private long heardNs;
  private boolean peerHears = true;
  private boolean up = true;
  private boolean stopped;

  BfdSession(Simulator simulator, BooleanSupplier running, Lane out, long intervalNs) {
    this.simulator = simulator;
    this.running = running;
    this.out = out;
    this.intervalNs = intervalNs;
    this.heardNs = simulator.nowNs();
    simulator.after(intervalNs, this::tick);
  }

  boolean isUp() {
    return up;
  }

  /** Returns false if the frame is not a BFD packet. */
  boolean receive(byte[] frame) {
    int udp = Ethernet.destination(frame) == DESTINATION_MAC ? Udp.at(frame) : -1;
    if (udp < 0 || Udp.destinationPort(frame, udp) != UDP_PORT) {
      return false;
    }
    byte[] packet =
        Udp.isIntact(frame, Ipv4.at(frame), udp) ? Udp.payload(frame, udp) : new byte[0];
    if (packet.length == PACKET_BYTES) {
      heardNs = simulator.nowNs();
      peerHears = (packet[1] & STATE_UP) == STATE_UP;
      update();
    }
    return true;
  }

  void stop() {
    stopped = true;
  }

  private void tick() {
    if (stopped) {
      return;
    }
    simulator.after(intervalNs, this::tick);
    if (running.getAsBoolean()) {
      update();
      byte[] packet = new byte[PACKET_BYTES];
      packet[0] = VERSION_1;
      packet[1] = (byte) (hears() ? STATE_UP : STATE_DOWN);
      packet[2] = DETECT_MULTIPLIER;
      packet[3] = PACKET_BYTES;
      out.send(
          Udp.frame(
              DESTINATION_MAC,
              FabricView.MAC.bits(),
              SOURCE_IP,
              DESTINATION_IP,
              SOURCE_PORT,
              UDP_PORT,
              packet));
    }
  }

  private boolean hears() {
    return simulator.nowNs() - heardNs <= DETECT_MULTIPLIER * intervalNs;
  }

  private void update() {
    if (up != (hears() && peerHears)) {
      up = !up;
      out.from().carrierChanged(out.fromPort(), up);
    }
  }
}
