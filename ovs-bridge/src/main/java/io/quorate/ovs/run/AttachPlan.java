package io.quorate.ovs.run;

import io.quorate.base.file.BadFile;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.server.UserClasses;
import io.quorate.fabric.traffic.Datagram;
import io.quorate.fabric.traffic.ObservedTraffic;
import java.io.File;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a run beside an existing network does.
 *
 * @param ownServers the service hosts run the user's servers, which may hold data already
 * @param workload what the built-in clients request; null to observe the user's clients
 * @param durationNs how long the built-in clients run
 * @param reader turns the datagrams at the clients' ports into a history
 */
public record AttachPlan(
    boolean ownServers,
    @Nullable Workload workload,
    long durationNs,
    FaultSchedule faults,
    Function<List<Datagram>, ObservedTraffic> reader,
    long seed,
    Budget budget,
    MeasureOptions measuring) {

  /**
   * Returns the reader for a value of {@code --model}: {@code kv}, {@code memcached}, {@code none},
   * {@code PATH:CLASS}, or empty to go by the servers and the requests.
   */
  public static Function<List<Datagram>, ObservedTraffic> reader(String model, boolean ownServers) {
    return switch (model) {
      case "" -> ownServers ? ObservedTraffic::recognise : reader("kv", false);
      case "kv" -> datagrams -> ObservedTraffic.of(datagrams, Protocol.KEY_VALUE);
      case "memcached" -> datagrams -> ObservedTraffic.of(datagrams, Protocol.MEMCACHED);
      case "none" -> datagrams -> ObservedTraffic.unchecked(datagrams, "--model none was given");
      default -> {
        if (!model.contains(File.pathSeparator)) {
          throw BadFile.whole(
              "--model " + model, "no such model", "write kv, memcached, none or PATH:CLASS");
        }
        Model<?> loaded = UserClasses.model(model);
        yield datagrams -> ObservedTraffic.of(datagrams, loaded);
      }
    };
  }
}
