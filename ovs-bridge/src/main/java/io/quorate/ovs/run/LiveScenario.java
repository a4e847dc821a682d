package io.quorate.ovs.run;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.scenario.LivenessBound;
import io.quorate.ovs.server.ServersMain;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.TopologyException;
import org.jspecify.annotations.Nullable;

/**
 * What a live run does: the counterpart of the simulator's {@code Scenario}, in real time.
 *
 * @param fabric the switches, hosts and links
 * @param workload what the clients request
 * @param faults what goes wrong, between 0 and {@code durationNs}
 * @param seed of the clients' and the faults' random choices
 * @param durationNs time after which everything is healed and clients send no new requests
 * @param application the clients' protocol and the service that answers
 */
public record LiveScenario(
    Fabric fabric,
    Workload workload,
    FaultSchedule faults,
    long seed,
    long durationNs,
    Application application,
    MeasureOptions measuring) {

  /** Is measured in the default way. */
  public LiveScenario(
      Fabric fabric,
      Workload workload,
      FaultSchedule faults,
      long seed,
      long durationNs,
      Application application) {
    this(fabric, workload, faults, seed, durationNs, application, MeasureOptions.DEFAULT);
  }

  /** Uses the service that the fabric or the workload names. */
  public LiveScenario(
      Fabric fabric, Workload workload, FaultSchedule faults, long seed, long durationNs) {
    this(
        fabric,
        workload,
        faults,
        seed,
        durationNs,
        fabric.ownService() == null ? workload.protocol() : Application.of(fabric, workload));
  }

  /** The options that this scenario needs of a fabric's processes. */
  public LaunchOptions launch(LaunchOptions given) {
    return given.withHosts(given.hosts().forClients(application));
  }

  /**
   * As {@link #launch}, for a fabric that is up. Throws if the options of a fabric on disk would
   * change, because its data folder is bound to them.
   */
  LaunchOptions relaunch(LaunchOptions running, boolean isOnDisk) {
    LaunchOptions wanted = launch(running);
    if (isOnDisk && !wanted.equals(running)) {
      throw new TopologyException(
          "the workload needs other options than the fabric on disk has; stop the fabric with `quorate live down`, and the run builds its own");
    }
    return wanted;
  }

  /**
   * Checks that clients and servers use the same protocol.
   *
   * @param server the command that service hosts run; null for the built-in server
   */
  public void requireServer(@Nullable String server) {
    if (!ServersMain.speaks(workload.protocol()) && server == null) {
      throw BadFile.whole(
          "workload " + workload.protocol().text(),
          "the built-in servers do not support it",
          workload.protocol() == Protocol.DNS
              ? "build the fabric with --server 'dnsmasq …' (docs/files/workload.md)"
              : "build the fabric with --server 'memcached …' (docs/run/services.md)");
    }
    if (application instanceof OwnService && server != null) {
      throw BadFile.whole(
          "--service",
          "the service hosts run \"" + server + "\"",
          "leave --service or --server out");
    }
  }

  /** See {@link LivenessBound}. */
  long patienceNs() {
    return new LivenessBound(fabric, workload, faults).ns();
  }
}
