package io.quorate.sim.shrink;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Makes a fabric cheaper to simulate. Most of a run's events are frames of service hosts. */
public final class FewerHosts {

  /** With fewer, the fault of one host would end their majority. */
  private static final int HOSTS_MIN = 3;

  private FewerHosts() {}

  /**
   * The fabric with only the first service host of each switch; or the fabric itself, if its file
   * may need the others.
   */
  public static Fabric of(Fabric fabric) {
    Set<String> switches = new LinkedHashSet<>();
    List<String> spare =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.SERVICE && !switches.add(host.attachedTo()))
            .map(Host::name)
            .toList();
    boolean isPlain =
        fabric.services().size() == 1
            && fabric.flows().isEmpty()
            && fabric.sampling() == null
            && !fabric.hasNetwork();
    if (!isPlain || spare.isEmpty() || switches.size() < HOSTS_MIN) {
      return fabric;
    }
    try {
      return SmallerFabric.asInItsFile(
          SmallerFabric.fabric(fabric, fabric.services(), name -> !spare.contains(name)));
    } catch (BadFile needed) {
      return fabric;
    }
  }
}
