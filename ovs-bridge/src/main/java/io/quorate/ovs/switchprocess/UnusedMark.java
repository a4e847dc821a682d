package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file which says that a switch has taken requests only from the clients of live runs, so that a
 * run may erase the logs. It is created with a new group's logs, and the switch deletes it before
 * it passes on any other request. So the data of an earlier release, or of a switch that was
 * replaced, counts as an application's.
 */
public final class UnusedMark {
  /** The type of service by which a run's clients are known: code point 3, for local use. */
  public static final int TOS_OF_RUNS = 3 << 2;

  private final Path file;
  private boolean mayExist = true;

  public UnusedMark(SwitchFiles files) {
    this.file = files.own().resolve("unused");
  }

  /** True if no switch of this machine can have had an application's request. */
  public static boolean isOnAll(Deployment live) {
    return live.switches().stream()
        .allMatch(each -> new UnusedMark(new SwitchFiles(live, each.name())).exists());
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /** Throws unless {@link #isOnAll}. */
  public static void require(Deployment live) {
    if (!isOnAll(live)) {
      throw new TopologyException(
          "%1$s may hold an application's data, which a run would erase; give the run's fabric another name, or delete the data with `quorate live down %1$s --delete-data`"
              .formatted(live.fabric().name()));
    }
  }

  public void create() {
    UncheckedIo.run(() -> Files.writeString(file, ""));
  }

  /** Takes note of a client's frame for a service's address. */
  void see(byte[] frame) {
    if (mayExist && isOfApplication(frame)) {
      delete();
    }
  }

  /** A connection is judged by its first packet, since the kernel does not mark all later ones. */
  static boolean isOfApplication(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0 || Ipv4.tos(frame, ip) == TOS_OF_RUNS) {
      return false;
    }
    int tcp = Tcp.at(frame, ip);
    return tcp < 0
        ? Ipv4.protocol(frame, ip) == Ipv4.PROTOCOL_UDP
        : (Tcp.flags(frame, tcp) & Tcp.SYN) != 0;
  }

  /** Durable, and free after the first call. */
  void delete() {
    if (mayExist) {
      UncheckedIo.run(() -> {
        if (Files.deleteIfExists(file)) {
          FileTrees.sync(file.resolveSibling("."));
        }
      });
      mayExist = false;
    }
  }
}
