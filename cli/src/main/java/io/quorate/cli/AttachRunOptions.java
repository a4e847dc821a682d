package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.OfferedRate;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.server.UserClasses;
import io.quorate.fabric.traffic.Datagram;
import io.quorate.fabric.traffic.ObservedTraffic;
import io.quorate.ovs.run.AttachPlan;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.RandomFaults;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServersMain;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code attach} that decide what is run, checked and kept. */
final class AttachRunOptions {

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Run built-in clients for this long, then check. Default: record your own clients"
              + " until Ctrl-C.")
  private @Nullable Long durationNs;

  @Option(
      names = "--workload",
      paramLabel = "KIND:SETTINGS",
      description = "What the built-in clients request (docs/files/workload.md). Default: kv.")
  private @Nullable String workload;

  @Option(
      names = "--faults",
      paramLabel = "FILE|random|none",
      description =
          "Faults to inject: a fault file (docs/files/fault-file.md), or random faults from"
              + " the seed. Default: none.")
  private String faults = ScenarioOptions.NONE;

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "Protocol of your clients: kv, memcached, none, or PATH:CLASS of a ServiceModel. Default:"
              + " recognised from the requests.")
  private String model = "";

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of the built-in clients, the replicas and the faults. Default: 1.")
  private long seed = 1;

  @Mixin private MeasuringOptions measuring = new MeasuringOptions();

  @Mixin private BudgetOption check = new BudgetOption();

  @Mixin private KnossosOption knossos = new KnossosOption();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Run directory. Default: runs/attach-NAME, with a number added if that exists.")
  private @Nullable Path out;

  @Option(
      names = "--json",
      description = "Print the summary as JSON, and everything else to standard error.")
  private boolean json;

  long seed() {
    return seed;
  }

  boolean json() {
    return json;
  }

  /** The replicas of a run with random faults get disks, so that those can fail too. */
  boolean drawsFaults() {
    return faults.equals(ScenarioOptions.RANDOM);
  }

  /** Gives the schedule for a fabric, or throws {@link BadFile} if it cannot be played there. */
  Function<Fabric, FaultSchedule> faults(Console console) {
    if (drawsFaults()) {
      long lengthNs = Objects.requireNonNullElse(durationNs, ScenarioOptions.DURATION_NS);
      ScenarioOptions.requireLongEnough(lengthNs);
      return fabric -> RandomFaults.draw(fabric, LinkMode.EMULATED, seed, lengthNs);
    } else if (faults.equals(ScenarioOptions.NONE)) {
      return _ -> FaultSchedule.NONE;
    }
    TextFile file = new ProjectFiles(console.home()).faults(faults);
    return fabric -> FaultFile.parse(file, fabric);
  }

  /** Checks all that can be checked before the network is known. */
  Function<FaultSchedule, AttachPlan> plan(boolean ownServers, Fabric sample) {
    knossos.requireUsable(!model.equals("none"));
    Workload parsed = workload(ownServers);
    long lengthNs = Objects.requireNonNullElse(durationNs, Long.MAX_VALUE);
    ScenarioOptions.requireLongEnough(lengthNs);
    Function<List<Datagram>, ObservedTraffic> reader =
        model.isEmpty() && Application.of(sample, Workload.DEFAULT) instanceof OwnService own
            ? datagrams -> ObservedTraffic.of(datagrams, own)
            : AttachPlan.reader(model, ownServers);
    if (sample.ownService() != null && parsed != null && parsed.protocol() != Protocol.KEY_VALUE) {
      throw BadFile.whole(
          "--workload " + workload,
          "with service.class, clients use that service's protocol",
          "write kv, with settings such as clients and think");
    }
    MeasureOptions measured = measuring.read(lengthNs);
    return schedule ->
        new AttachPlan(
            ownServers, parsed, lengthNs, schedule, reader, seed, check.budget(), measured);
  }

  Report withSecondOpinion(Report report, Path run) {
    return knossos.addTo(
        report,
        run,
        () ->
            model.isEmpty()
                ? Application.of(LiveRunDirectory.fabric(run), Workload.DEFAULT).model()
                : UserClasses.model(model),
        check.budget());
  }

  /** Adds what the built-in clients' protocol implies. */
  HostOptions completed(HostOptions given, Fabric sample) {
    Workload parsed = workload(given.ownServers());
    if (sample.ownService() != null) {
      return given.forClients(Application.of(sample, Workload.DEFAULT));
    }
    return parsed == null ? given : given.forClients(parsed.protocol());
  }

  private @Nullable Workload workload(boolean ownServers) {
    if (durationNs == null) {
      if (workload != null) {
        throw BadFile.whole(
            "--workload", "is for the built-in clients", "add --duration, or leave it out");
      }
      return null;
    }
    if (!model.isEmpty()) {
      throw BadFile.whole(
          "--model",
          "is for your own clients",
          "leave out --duration, choose the protocol with --workload, or with service.class write --set service.model=CLASS");
    }
    Workload parsed = Workload.parse(Objects.requireNonNullElse(workload, "kv"));
    if (!ServersMain.speaks(parsed.protocol()) && !ownServers) {
      throw BadFile.whole(
          "--workload " + workload,
          "the built-in servers speak only kv and redis",
          "start your servers and add --own-servers");
    }
    ScenarioOptions.requireStorable(parsed);
    OfferedRate.requirePossible(parsed, 1, parsed.protocol(), durationNs);
    return parsed;
  }

  /** Without {@code --out}, a read-only working directory is no reason to refuse. */
  LiveRunDirectory directory(String name) {
    if (out != null) {
      return LiveRunDirectory.create(out);
    }
    try {
      return LiveRunDirectory.create(Path.of("runs", "attach-" + name));
    } catch (BadFile unwritable) {
      try {
        return LiveRunDirectory.create(
            Files.createTempDirectory("quorate").resolve("attach-" + name));
      } catch (IOException e) {
        throw unwritable;
      }
    }
  }
}
