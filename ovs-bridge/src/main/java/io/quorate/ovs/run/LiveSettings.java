package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.report.IgnoredSettings;
import io.quorate.fabric.report.IgnoredSettings.Circumstance;
import io.quorate.fabric.report.IgnoredSettings.Driver;
import io.quorate.fabric.report.Line;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks {@link IgnoredSettings} about a live or attached fabric.
 *
 * @param directLinks the names of short links that are direct among emulated ones
 * @param launch null for a plain network, and on several machines, where other commands have
 *     started the processes
 */
public record LiveSettings(
    Fabric fabric, LinkMode links, List<String> directLinks, @Nullable LaunchOptions launch) {

  /** For a fabric whose links all have one mode. */
  public LiveSettings(Fabric fabric, LinkMode links, @Nullable LaunchOptions launch) {
    this(fabric, links, List.of(), launch);
  }

  /** For a fabric that stays up. */
  public Line ignored() {
    return ignored(Driver.LIVE_UP, null, Protocol.KEY_VALUE);
  }

  public Line ignored(LiveScenario run) {
    return ignored(Driver.LIVE_RUN, run.workload(), run.application());
  }

  Line ignored(Driver driver, @Nullable Workload workload, Application application) {
    Set<Circumstance> given = EnumSet.noneOf(Circumstance.class);
    for (Circumstance each : Circumstance.values()) {
      if (each == Circumstance.DIRECT_LINKS ? links.present() == LinkMode.DIRECT : holds(each)) {
        given.add(each);
      }
    }
    return new IgnoredSettings(driver, fabric, workload, application, given).line(directLinks);
  }

  private boolean holds(Circumstance circumstance) {
    return launch != null
        && switch (circumstance) {
          case DETERMINISTIC -> launch.hosts().isDeterministic();
          case STEP_TIMEOUT ->
              launch.hosts().upkeep().stepTimeoutNs() != Upkeep.DEFAULT.stepTimeoutNs();
          case NO_SKIP -> !launch.hosts().upkeep().skips();
          case NO_FAST_PATH -> !launch.fastPath();
          case NO_RECORD -> !launch.record();
          case RAW_PORT -> launch.port() != PortKind.FFM;
          case MAY_BE_DRAWN, DIRECT_LINKS -> false;
        };
  }
}
