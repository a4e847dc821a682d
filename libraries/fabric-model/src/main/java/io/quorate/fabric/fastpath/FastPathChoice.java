package io.quorate.fabric.fastpath;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.paxos.Durability;

/**
 * Whether a switch loads the program for a service. It does only where that is measured to gain.
 *
 * @param obstacle why not; empty if it does, or if the program would have no work at this switch
 */
public record FastPathChoice(boolean isLoaded, String obstacle) {

  /**
   * Decides for both drivers.
   *
   * @param fabric with this service only
   * @param isAttached true on a user's switches
   */
  public static FastPathChoice of(
      Fabric fabric, String switchName, boolean isDeterministic, boolean isAttached) {
    boolean isEdge =
        hasHosts(fabric)
            && fabric.hosts().stream()
                .anyMatch(each ->
                    each.role() == Host.Role.CLIENT && each.attachedTo().equals(switchName));
    if (fabric.group().node(switchName) == 0 && !isEdge) {
      return new FastPathChoice(false, "");
    }
    String obstacle = obstacle(fabric, isDeterministic, isAttached);
    return new FastPathChoice(obstacle.isEmpty(), obstacle);
  }

  private static String obstacle(Fabric fabric, boolean isDeterministic, boolean isAttached) {
    if (isAttached) {
      return "attach does not use it";
    }
    if (fabric.group().hasOwnProtocol()) {
      return "it runs only Paxos";
    }
    int others = fabric.group().members().size() - 1;
    if (others < 2 || others > SharedMemory.PEERS_MAX) {
      return "it is for groups of 3 to " + (SharedMemory.PEERS_MAX + 1) + " members";
    }
    if (Ethernet.HEADER_BYTES + Ethernet.TAG_BYTES + fabric.mtuBytes() > Bytecode.FRAME_BYTES_MAX) {
      return "it is for an MTU of up to 1,500 bytes";
    }
    if (hasHosts(fabric)) {
      return isDeterministic ? "it cannot feed servers in deterministic mode" : "";
    }
    return fabric.group().durability() == Durability.DURABLE
        ? "a durable member's vote waits for its disk"
        : "";
  }

  private static boolean hasHosts(Fabric fabric) {
    return fabric.service().delivery() == Service.Delivery.PACKETS;
  }
}
