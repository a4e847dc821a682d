package io.quorate.ovs.topology;

import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import java.util.List;

public enum LinkMode {
  /** Every frame passes the link process, which gives it the described delay, loss and faults. */
  EMULATED,
  /** A bare veth pair, as fast as the kernel is: for measuring. */
  DIRECT,
  /** Direct until a run has a link fault, and {@link #EMULATED} from then on. */
  ON_DEMAND;

  /** For a fabric that stays up, if the user names no mode. */
  public static LinkMode neededBy(Fabric fabric) {
    boolean isPlain =
        !fabric.hasNetwork()
            && fabric.links().stream()
                .allMatch(link -> link.hasDefaultProperties() || isOfMovedServer(link, fabric));
    return isPlain ? ON_DEMAND : EMULATED;
  }

  private static boolean isOfMovedServer(Link link, Fabric fabric) {
    return movedServers(fabric).stream().anyMatch(e -> e.name().equals(link.a()));
  }

  /** The servers that a baseline has moved. In Mininet they need hosts of their own. */
  public static List<Host> movedServers(Fabric fabric) {
    return fabric.baseline() == Baseline.SWITCHES
        ? List.of()
        : fabric.hosts().stream().filter(fabric::serves).toList();
  }

  /** What the links are at present. */
  public LinkMode present() {
    return this == ON_DEMAND ? DIRECT : this;
  }
}
