package io.quorate.fabric.run;

import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.ClassCopies;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.cause.ViolationFile;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.measure.RequestsFile;
import io.quorate.fabric.observe.BreachLog;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.fabric.tally.SlotsFile;
import io.quorate.fabric.trace.SampleCapture;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.trace.TimelineWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that a run writes, with all that is needed to repeat it:
 *
 * <pre>
 *   scenario.yaml    version, seed, duration, workload, and the digest that came out
 *   fabric.yaml      the fabric as it was
 *   classes/         the user's classes that it names
 *   faults.yaml      the fault schedule, whether written or drawn, with members in place of roles
 *   server.yaml      a real server's command and version; requests.txt has the user's requests
 *   history.edn      the clients' requests and answers, as Jepsen's tools read it
 *   history.jsonl    the same, a JSON object a line; history-2.edn and so on of a further group
 *   requests.csv     the times of each request
 *   verdict.json     what the check of the history found, if the model is the user's own
 *   violation.json   the nodes, slots and requests of the first violation
 *   trace.pcapng     every frame, on every port, if the run failed or the caller asked
 *   samples.pcapng   sFlow and IPFIX datagrams, if the fabric has sampling
 *   timeline.jsonl.gz  what `quorate trace` draws
 *   slots.txt        what each slot holds
 *   flows.txt        what each flow entry counted; `quorate compare` reads both
 *   summary.txt      what was printed at the end
 *   summary.json     the same for programs
 * </pre>
 *
 * <p>The directory is written under a temporary name and renamed when it is complete, so an
 * interrupted run leaves nothing that looks finished.
 */
public final class RunDirectory implements AutoCloseable {

  static final String SCENARIO = "scenario.yaml";
  static final String FABRIC = "fabric.yaml";
  static final String FAULTS = "faults.yaml";
  private static final String SUMMARY = "summary.txt";

  /** What the run of an exploration has in place of a scenario. */
  public static final String SCOPE = "scope.txt";

  /** Most directories of one name that are numbered. */
  private static final int NUMBER_MAX = 10_000;

  private final boolean numbered;
  private final StagedDirectory draft;
  private final Scenario scenario;
  private final RunCapture capture;
  private final TimelineWriter timeline;
  private final BreachLog breaches;
  private final SlotsFile slots;
  private final @Nullable SampleCapture samples;
  private Path place;
  private boolean finished;

  private RunDirectory(Path place, boolean numbered, StagedDirectory draft, Scenario scenario)
      throws IOException {
    this.place = place;
    this.numbered = numbered;
    this.draft = draft;
    this.scenario = scenario;
    draft.write(
        FABRIC,
        FabricFile.write(
            ClassCopies.into(draft.path(), scenario.fabric(), ClassCopies.SAVED_BYTES_MAX)));
    this.capture = new RunCapture(draft.file(RunCapture.NAME), scenario);
    this.timeline = TimelineWriter.create(draft.file(TimelineFile.NAME));
    this.breaches = new BreachLog(timeline);
    this.slots = SlotsFile.create(draft.file(SlotsFile.NAME));
    this.samples =
        scenario.fabric().sampling() == null
            ? null
            : new SampleCapture(draft.file(SampleCapture.NAME));
  }

  /**
   * Begins a directory.
   *
   * @param place where it will be; must not exist yet, nor when the run is finished
   * @throws BadFile if it exists or cannot be written; then nothing is left
   */
  public static RunDirectory create(Path place, Scenario scenario) {
    requireFree(place);
    return begin(place, false, scenario);
  }

  /** Throws {@link BadFile} if something has this name. */
  public static void requireFree(Path place) {
    if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
      throw taken(place);
    }
  }

  /**
   * As {@link #create}, but takes the first free name of {@code place}, {@code place-2}, … when the
   * run finishes, so that concurrent runs do not collide.
   *
   * @throws BadFile if it cannot be written; then nothing is left
   */
  public static RunDirectory createNumbered(Path place, Scenario scenario) {
    return begin(place, true, scenario);
  }

  private static RunDirectory begin(Path place, boolean numbered, Scenario scenario) {
    StagedDirectory draft;
    try {
      draft = StagedDirectory.beside(place.toAbsolutePath().normalize());
    } catch (IOException e) {
      throw unwritable(place, e);
    }
    try {
      return new RunDirectory(place, numbered, draft, scenario);
    } catch (IOException | UncheckedIOException e) {
      draft.discard();
      throw unwritable(place, e);
    }
  }

  private static BadFile taken(Path place) {
    return BadFile.whole(
        place.toString(), "already exists", "choose another directory, or remove it");
  }

  private static BadFile unwritable(Path place, Exception e) {
    return BadFile.whole(
        place.toString(), "cannot be written: " + reason(e), "choose a writable directory");
  }

  private static String reason(Exception e) {
    Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
    return switch (cause) {
      case FileAlreadyExistsException exists -> exists.getFile() + " is in the way";
      case java.nio.file.AccessDeniedException denied -> "permission denied";
      case java.nio.file.NoSuchFileException missing -> "no such directory";
      case java.nio.file.FileSystemException other when other.getReason() != null ->
          other.getReason();
      default -> Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    };
  }

  /** Keeps the frames even if the run passes, up to this size. Call it before {@link #outputs}. */
  public void capture(long bytesMax) {
    capture.request(bytesMax);
  }

  /**
   * Does the slow part of {@link #finish} ahead of it: a failed run may be repeated for its frames.
   */
  public void completeCapture(RunResult result) {
    capture.complete(result);
  }

  /** Where the run writes while it goes. */
  public Outputs outputs() {
    return new Outputs(
        capture.writer(), breaches, slots, samples == null ? DatagramSink.NONE : samples);
  }

  /**
   * Writes the results and moves the directory into place.
   *
   * @throws BadFile if it cannot be written, or the place was taken meanwhile; nothing is left
   *     after {@link #close}
   */
  public void finish(RunResult result) {
    try {
      capture.complete(result);
      closeOutputs();
      draft.write(
          FAULTS, FaultFile.write(PlayedFaults.of(scenario.faults(), result.moments()).schedule()));
      draft.write(FlowsFile.NAME, FlowsFile.text(result.flows()));
      for (ServiceVerdict service : result.services()) {
        boolean first = service.group() == scenario.fabric().group().id();
        ScenarioModels.judged(scenario, service)
            .save(draft.path(), first ? "" : "-" + service.group());
      }
      RequestsFile.write(result.measurement(scenario), draft.path());
      ViolationFile.write(draft.file(ViolationFile.NAME), breaches, 0);
      if (scenario.application() instanceof RealServer server) {
        SavedServer.write(server, draft);
      }
      draft.write(SCENARIO, ScenarioFile.write(scenario, result));
      Report report = SimulatedReport.of(scenario, result);
      draft.write(SUMMARY, report.text());
      draft.write("summary.json", report.json());
      move();
      finished = true;
    } catch (FileAlreadyExistsException e) {
      throw taken(place);
    } catch (IOException | UncheckedIOException e) {
      throw unwritable(place, e);
    }
  }

  private void closeOutputs() {
    capture.close();
    timeline.close();
    slots.close();
    if (samples != null) {
      samples.close();
    }
  }

  private void move() throws IOException {
    Path first = place;
    for (int number = 1; ; number++) {
      Path free = number == 1 ? first : first.resolveSibling(first.getFileName() + "-" + number);
      try {
        draft.moveTo(free.toAbsolutePath().normalize());
        place = free;
        return;
      } catch (FileAlreadyExistsException e) {
        if (!numbered || number == NUMBER_MAX) {
          throw e;
        }
      }
    }
  }

  /**
   * Removes what was written, while another thread may still be writing it: for the end of a
   * process that is interrupted. Does nothing to a run that is finished.
   */
  public void abandon() {
    if (!finished) {
      draft.discard();
    }
  }

  /** Removes what was written if the run was not finished. */
  @Override
  public void close() {
    if (!finished) {
      try {
        closeOutputs();
      } catch (UncheckedIOException alreadyFailing) {
        // The drafts are removed all the same.
      }
      draft.discard();
    }
  }

  /** Where the directory is once the run is finished, as its name was given. */
  public Path place() {
    return place;
  }

  // ---------------------------------------------------------------- reading

  /**
   * A recorded run.
   *
   * @param scenario to be run again
   * @param digest what came out
   * @param version of the program that ran it, {@link ProgramVersion#FIRST} if it names none
   */
  public record Recorded(Scenario scenario, String digest, String version) {

    /** False if another version made the run, which may have given another result. */
    public boolean isOfThisVersion() {
      return version.equals(ProgramVersion.current());
    }
  }

  /**
   * Reads a directory back.
   *
   * @throws BadFile if it is not one, or a file in it is damaged
   * @throws OtherVersionsRun if another version wrote what is not understood
   */
  public static Recorded read(Path directory) {
    return read(directory, null, fabric -> fabric);
  }

  /** As above, but empty if reading or repeating the run would execute code that its files name. */
  public static Optional<Recorded> readWithoutCode(Path directory) {
    if (namesClasses(directory)) {
      return Optional.empty();
    }
    return Optional.of(read(directory)).filter(recorded -> !namesJar(recorded.scenario()));
  }

  /** True if the run has a protocol or a service that does not ship. */
  public static boolean namesClasses(Path directory) {
    check(directory);
    Fabric fabric = fabric(directory);
    return ScenarioFile.namesCode(YamlFile.parse(TextFile.read(directory.resolve(SCENARIO))))
        || fabric.ownProtocol() != null
        || fabric.ownService() != null;
  }

  private static boolean namesJar(Scenario scenario) {
    Stream<Fabric> reloaded =
        scenario.faults().faults().stream()
            .flatMap(each ->
                each.fault() instanceof Fault.Reload(Fabric changed)
                    ? Stream.of(changed)
                    : Stream.empty());
    return Stream.concat(Stream.of(scenario.fabric()), reloaded)
        .flatMap(fabric -> fabric.apps().apps().stream())
        .anyMatch(app -> app.jar() != null);
  }

  /**
   * As above.
   *
   * @param given the application of a run whose service a program gave; null: as the run says
   * @param code may give the fabric another protocol or class path
   */
  public static Recorded read(
      Path directory, @Nullable Application given, UnaryOperator<Fabric> code) {
    check(directory);
    Entry root = YamlFile.parse(TextFile.read(directory.resolve(SCENARIO)));
    String version = ProgramVersion.of(root);
    try {
      return ScenarioFile.read(directory, root, version, given, code);
    } catch (BadFile e) {
      if (version.equals(ProgramVersion.FIRST) || version.equals(ProgramVersion.current())) {
        throw e;
      }
      throw new OtherVersionsRun(version, e);
    }
  }

  /**
   * The version of the program that made a run.
   *
   * @return {@link ProgramVersion#FIRST} if the run names none
   * @throws BadFile if it is not a run directory, or damaged
   */
  public static String version(Path directory) {
    check(directory);
    return ProgramVersion.of(YamlFile.parse(TextFile.read(directory.resolve(SCENARIO))));
  }

  /**
   * The fabric of a recorded run.
   *
   * @throws BadFile if it is not a run directory, or the fabric file is damaged
   */
  public static Fabric fabric(Path directory) {
    if (!Files.exists(directory.resolve(SCOPE))) {
      check(directory);
    }
    return FabricFile.read(directory.resolve(FABRIC));
  }

  private static void check(Path directory) {
    if (Files.exists(directory.resolve(SCOPE))) {
      throw BadFile.whole(
          directory.toString(),
          "is the run of an exploration, which has no seed",
          "repeat the exploration, or read the run with explain, trace or view");
    }
    String wrong =
        !Files.isDirectory(directory)
            ? "is not a directory"
            : !Files.exists(directory.resolve(SCENARIO))
                ? "is not a run directory (no " + SCENARIO + ")"
                : "";
    if (!wrong.isEmpty()) {
      throw BadFile.whole(directory.toString(), wrong, "name a directory that a run has written");
    }
  }
}
