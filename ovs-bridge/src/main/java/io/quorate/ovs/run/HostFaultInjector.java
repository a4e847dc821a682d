package io.quorate.ovs.run;

import io.quorate.fabric.fault.Fault;
import io.quorate.ovs.server.ServerRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Injects the faults of service hosts through the servers' process. Overlapping faults compose. */
public final class HostFaultInjector {

  private final Path runDirectory;
  private final Consumer<String> logger;
  private final List<Fault> active = new ArrayList<>();

  public HostFaultInjector(Path runDirectory, Consumer<String> logger) {
    this.runDirectory = runDirectory;
    this.logger = logger;
  }

  public void apply(Fault.OfHost fault, boolean on) {
    String host = fault.host();
    ServerRequest request =
        switch (fault) {
          case Fault.HostReboot _ -> new ServerRequest.Reboot(host);
          case Fault.HostCrash _, Fault.HostPause _ -> {
            var _ = on ? active.add(fault) : active.remove(fault);
            yield new ServerRequest.Faults(
                host,
                active.contains(new Fault.HostCrash(host)),
                active.contains(new Fault.HostPause(host)));
          }
        };
    // A server that fails to start again is its switch's to find, and the verdict's to report.
    String failure = request.send(runDirectory);
    if (!failure.isEmpty()) {
      logger.accept(fault.describe() + ": " + failure);
    }
  }
}
