package io.quorate.fabric.run;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.paxos.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes and reads the {@code scenario.yaml} of a run directory. */
final class ScenarioFile {

  private static final String SERVICE = "service";
  private static final String MODEL = "model";
  private static final String PROTOCOL = "protocol";
  private static final String WARM_UP = "warm-up";
  private static final String INTERVAL = "interval";

  /** Marks a service that was passed as an object and has no class name. */
  private static final String GIVEN = "of a program";

  /** The same for a state machine that ran in nodes on the hosts. */
  private static final String GIVEN_FOR_NODES = "of a program, in nodes";

  /** Marks a server that {@link SavedServer} describes. */
  private static final String REAL = "a real server";

  private static final List<String> KEYS =
      List.of(
          "version",
          "seed",
          "duration",
          "workload",
          "fabric",
          "faults",
          "digest",
          WARM_UP,
          INTERVAL,
          SERVICE,
          MODEL,
          PROTOCOL,
          RequestListText.KEY);

  static final long DURATION_NS_MAX = 24L * 3_600 * 1_000_000_000;

  private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{16}");

  /** The versions that disturbed every run, and did not say so in its schedule. */
  private static final Pattern ALWAYS_DISTURBED = Pattern.compile("0\\.[1-7]\\.");

  private ScenarioFile() {}

  static String write(Scenario scenario, RunResult result) {
    List<ListedRequest> listed = scenario.workload().listed();
    return """
    # Everything that decides this run; `quorate replay` reads it.
    version: "%s"
    seed: %s
    duration: %s
    workload: "%s"
    fabric: %s
    faults: %s
    digest: "%s"
    %s%s%s%s\
    """
        .formatted(
            ProgramVersion.current(),
            scenario.seed(),
            Units.time(scenario.durationNs()),
            scenario.workload(),
            RunDirectory.FABRIC,
            RunDirectory.FAULTS,
            result.digestText(),
            timeText(WARM_UP, result.measuring().warmUpNs()),
            timeText(INTERVAL, result.measuring().intervalNs()),
            serviceText(scenario.application()),
            listed == null ? "" : RequestListText.write(listed));
  }

  private static String timeText(String key, @Nullable Long ns) {
    return ns == null ? "" : key + ": " + Units.time(ns) + "\n";
  }

  /** True if {@link #read} would load classes, or needs those of a program. */
  static boolean namesCode(Entry root) {
    Fields fields = root.fields("a scenario", KEYS);
    return fields.has(SERVICE) || fields.has(PROTOCOL);
  }

  /** How the recorded run was measured. */
  static MeasureOptions measureOptions(Entry root) {
    Fields fields = root.fields("a scenario", KEYS);
    return new MeasureOptions(timeNs(fields.get(WARM_UP), 0), timeNs(fields.get(INTERVAL), 1));
  }

  private static @Nullable Long timeNs(@Nullable Entry entry, long minNs) {
    return entry == null ? null : Units.timeNs(entry, minNs, DURATION_NS_MAX);
  }

  /** What is needed to find a service that does not ship. */
  private static String serviceText(Application application) {
    return switch (application) {
      case Protocol _, ProvidedStore _ -> "";
      case OwnService own -> own.source() == null ? SERVICE + ": " + GIVEN + "\n" : "";
      case RealServer server -> SERVICE + ": " + (server.dialect() == null ? REAL : GIVEN) + "\n";
      case OwnMachine _ -> SERVICE + ": " + GIVEN_FOR_NODES + "\n";
    };
  }

  static RunDirectory.Recorded read(
      Path directory,
      Entry root,
      String version,
      @Nullable Application given,
      UnaryOperator<Fabric> code) {
    Fields fields = root.fields("a scenario", KEYS);
    Fabric fabric =
        code.apply(withCode(fields, FabricFile.read(directory.resolve(RunDirectory.FABRIC))));
    FaultSchedule faults = FaultFile.read(directory.resolve(RunDirectory.FAULTS), fabric);
    Workload workload = Workload.parse(text(fields, "workload", "kv"));
    long seed = seed(fields.need("seed", "seed: 1"));
    long durationNs = Units.timeNs(fields.need("duration", "duration: 8s"), 1, DURATION_NS_MAX);
    Application application =
        given == null ? application(fields, fabric, workload) : fitting(fields, given);
    Scenario scenario = new Scenario(fabric, workload, faults, seed, durationNs, application);
    Entry listed = fields.get(RequestListText.KEY);
    if (listed != null) {
      scenario = scenario.with(workload.listing(RequestListText.read(listed, scenario)));
    }
    boolean isDisturbed = ALWAYS_DISTURBED.matcher(version).lookingAt();
    return new RunDirectory.Recorded(
        isDisturbed ? Disturbed.of(scenario) : scenario, digest(fields), version);
  }

  /** Nodes and switches have different faults, so neither can repeat a run of the other. */
  private static Application fitting(Fields fields, Application given) {
    Entry service = fields.get(SERVICE);
    boolean ranInNodes = service != null && service.text("a service").equals(GIVEN_FOR_NODES);
    if (ranInNodes != (given instanceof OwnMachine)) {
      throw fields
          .whole()
          .bad(
              ranInNodes ? "this is a run of nodes" : "this is not a run of nodes",
              "repeat it with the kind of trial that saved it");
    }
    return given;
  }

  /** Up to 0.9.0, this file named the classes, with paths from the working directory. */
  private static Fabric withCode(Fields fields, Fabric fabric) {
    Entry protocol = fields.get(PROTOCOL);
    Entry service = fields.get(SERVICE);
    Entry model = fields.get(MODEL);
    if (protocol != null) {
      return fabric
          .withCode(UserClass.parse(PROTOCOL, protocol.text("a class")), null)
          .withGroups(each -> each.with(each.protocol(), Durability.DURABLE));
    }
    return service == null
            || List.of(REAL, GIVEN, GIVEN_FOR_NODES).contains(service.text("a service"))
        ? fabric
        : fabric.withCode(
            null,
            new ServiceClass(
                UserClass.parse(SERVICE, service.text("a service")),
                model == null ? null : model.text("a class")));
  }

  private static Application application(Fields fields, Fabric fabric, Workload workload) {
    Entry service = fields.get(SERVICE);
    if (service == null) {
      return Application.of(fabric, workload);
    }
    String text = service.text("a service");
    if (text.equals(REAL)) {
      throw service.bad("the run needs its real server", "name the server with --server");
    }
    if (text.equals(GIVEN) || text.equals(GIVEN_FOR_NODES)) {
      throw service.bad(
          "the service was passed as an object by a program",
          "run that program's test again, with -Dquorate.seed set to the seed of this run");
    }
    return Application.of(fabric, workload);
  }

  private static String digest(Fields fields) {
    Entry entry = fields.need("digest", "digest: 0123456789abcdef");
    String text = entry.text("a digest");
    if (!DIGEST.matcher(text).matches()) {
      throw entry.bad(
          Entry.quoted(text) + " is not a digest",
          "write the 16 hexadecimal digits that the run gave");
    }
    return text;
  }

  private static String text(Fields fields, String key, String example) {
    return fields.need(key, key + ": " + example).text("a text");
  }

  private static long seed(Entry entry) {
    String text = entry.text("a whole number");
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw entry.bad("\"" + text + "\" is not a seed", "write a whole number");
    }
  }
}
