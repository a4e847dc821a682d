package io.quorate.fabric;

import io.quorate.fabric.flow.VxlanPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A switch and its numbered ports.
 *
 * @param name unique among switches and hosts
 * @param ports ascending by number, from 1
 * @param isHost true for an end host that runs a member, and therefore a switch's programs
 * @param position where pages draw it; null for anywhere
 */
public record Switch(String name, List<Port> ports, boolean isHost, @Nullable Position position) {

  /**
   * One port.
   *
   * @param number OpenFlow port number, from 1
   * @param name what flows call it: by default the name of the node at the other end
   * @param peer name of the switch or host at the other end
   * @param tunnel set for a VXLAN port, whose link leads to the underlay; null for an ordinary port
   */
  public record Port(int number, String name, String peer, @Nullable VxlanPort tunnel) {

    /** An ordinary port. */
    public Port(int number, String name, String peer) {
      this(number, name, peer, null);
    }

    /** A port that is named after the node at the other end. */
    public Port(int number, String peer) {
      this(number, peer, peer);
    }
  }

  public Switch {
    ports = List.copyOf(ports);
  }

  /** A real switch. */
  public Switch(String name, List<Port> ports) {
    this(name, ports, false, null);
  }

  /** The same node with other ports. */
  public Switch with(List<Port> otherPorts) {
    return new Switch(name, otherPorts, isHost, position);
  }

  /** The settings of a VXLAN port; null for any other port number. */
  public @Nullable VxlanPort tunnel(int number) {
    for (Port port : ports) {
      if (port.number() == number) {
        return port.tunnel();
      }
    }
    return null;
  }
}
