package io.quorate.control.apps;

import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchView;
import java.util.Optional;

/**
 * What an app needs to join the pipeline of logical networks. It passes a frame on with {@code
 * own.next()}, and leaves the registers up to {@code reg7} as they are.
 */
public final class LogicalPipeline {

  /** A stage before this one sees all that a port sends, before port security. */
  public static final String PORT_SECURITY = "PortSecurity";

  /**
   * A stage before this one sees what a port's security groups have let out, on the port's switch.
   * DHCP requests that the controller answers do not come so far.
   */
  public static final String ARP = "Arp";

  /** A stage before this one sees what a port's security groups have let in, on its switch. */
  public static final String OUTPUT = "Output";

  /** Holds the {@code quorate:number} of the frame's network. */
  public static final Register NETWORK = new Register(Bits.NETWORK.register());

  /** Holds the OpenFlow port of the sender; before {@link #OUTPUT}, that of the receiver. */
  public static final Register PORT = new Register(Bits.PORT.register());

  static final String INGRESS = "Ingress";
  static final String DHCP = "Dhcp";
  static final String EGRESS_FIREWALL = "EgressFirewall";
  static final String SWITCHING = "Switching";
  static final String ROUTER_INPUT = "RouterInput";
  static final String ROUTING = "Routing";
  static final String SOURCE_NAT = "SourceNat";
  static final String NEXT_HOP = "NextHop";
  static final String SLOW_PATH = "SlowPath";
  static final String UPLINK = "Uplink";
  static final String INGRESS_FIREWALL = "IngressFirewall";
  static final String NEIGHBOURS = "Neighbours";
  static final String SECURITY_GROUPS = "SecurityGroups";

  private LogicalPipeline() {}

  /** The match for a network's frames; empty if it does not exist or is down. */
  public static Optional<String> matchNetwork(SwitchView now, String networkId) {
    return TenantNetwork.of(now, networkId).map(network -> NETWORK.is(network.number()));
  }

  /** Why a router has sent a packet to the controller, by its tunnel fields; else empty. */
  public static Optional<String> reasonForPacketIn(TunnelKey tunnel) {
    return SlowPathStage.Request.of(tunnel).map(SlowPathStage.Request::reason);
  }

  /** The match for a port's frames; empty unless it works on this switch. */
  public static Optional<String> matchPort(SwitchView now, String portId) {
    return LocalPort.of(now, portId).map(port -> PORT.is(port.ofport()));
  }
}
