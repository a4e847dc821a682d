package io.quorate.ovs.limits;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.machines.Part;
import io.quorate.paxos.Durability;
import java.util.List;

/**
 * The logs that a fabric keeps on one machine.
 *
 * @param packetLogs one for each member of a service with hosts
 * @param hosts the hosts of all packet logs together, since each log has digests of their replies
 * @param paxosLogs one for each member of a durable group
 * @param hasStates true if saved states of the servers are stored beside the packet logs
 */
public record Logs(int packetLogs, int hosts, int paxosLogs, boolean hasStates) {

  /** A digest takes up to an eighth of the bytes of its request. So does a log's newest file. */
  private static final int EIGHTHS = 8;

  /** The oldest and the newest file of a host's digests reach beyond the log. */
  private static final long HOST_BYTES = 2L << 20;

  public static Logs of(Fabric fabric, Part part, boolean hasStates) {
    int packetLogs = 0;
    int hosts = 0;
    int paxosLogs = 0;
    for (Fabric each : fabric.hasPaxos() ? fabric.perService() : List.<Fabric>of()) {
      int members = (int) each.group().members().stream().filter(part::has).count();
      if (each.service().delivery() == Service.Delivery.PACKETS) {
        packetLogs += members;
        hosts += members * (int) each.hosts().stream().filter(each::serves).count();
      }
      paxosLogs += each.group().durability() == Durability.DURABLE ? members : 0;
    }
    return new Logs(packetLogs, hosts, paxosLogs, hasStates);
  }

  /** What all packet logs take with their digests, if each has this size. */
  long packetBytes(long logBytes) {
    return logBytes / EIGHTHS * eighths() + hosts * HOST_BYTES;
  }

  /** The size at which the packet logs fill this room, or half of it if there are states. */
  long logBytesIn(long roomBytes) {
    long ownBytes = (hasStates ? roomBytes / 2 : roomBytes) - hosts * HOST_BYTES;
    return packetLogs == 0 ? Long.MAX_VALUE : ownBytes / eighths() * EIGHTHS;
  }

  private long eighths() {
    return packetLogs * (EIGHTHS + 1L) + hosts;
  }
}
