package io.quorate.operations.data;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.ShellWord;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.plan.Holdings;
import io.quorate.operations.recipe.Recipe;
import io.quorate.operations.recipe.ServerCommand;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.DataMounts;
import io.quorate.ovs.topology.FileLocks;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunFiles;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The data folder, which lets a fabric on one machine survive a stop or a power cut. {@link
 * Holdings} lists its entries, and {@link DataMounts} shows them in the run directory. Only root
 * can enter the folder.
 */
public record DataFolder(Path path) {
  private static final long FORMAT = 1;

  /**
   * The format version of a {@code --data} folder whose log may record a restart of the servers
   * from saved files. The version keeps out release 0.6.0, which would take that record for damage.
   */
  private static final long FORMAT_WITH_RESTARTS = 2;

  private static final String MANIFEST = Holdings.MANIFEST;
  private static final String UNFINISHED = Holdings.UNFINISHED;
  private static final String RUNNING = Holdings.RUNNING;

  /**
   * The command-line options that the user may change when the servers restart from their saved
   * files, instead of replaying the log.
   */
  private static final List<String> OF_ONE_START = List.of("--server", "--ignore-seccomp");

  /** A start writes sockets and a few small files. */
  private static final long START_BYTES = 1 << 20;

  /**
   * Matches a shipped recipe's path in {@code --server}. The path begins with Quorate's
   * installation folder, which changes with the version.
   */
  private static final Pattern RECIPE =
      Pattern.compile(
          "(?<=^--server '|^--server 'exec )(?:/\\S*/(examples/servers/)|'/[^']*/(examples/servers/[^']*)')");

  private record Manifest(long format, Map<String, String> options) {}

  private interface Work {
    void run() throws IOException;
  }

  /** The folder that a user names, which need not exist. */
  public static DataFolder named(Path given) {
    return new DataFolder(UncheckedIo.get(() -> given.toFile().getCanonicalFile().toPath()));
  }

  /** The folder of a fabric for which the user names none. */
  public static DataFolder byDefault(String fabricName) {
    return named(AgentFiles.root().resolve(fabricName));
  }

  /** Empty for a fabric whose files are in memory. */
  public static Optional<DataFolder> of(Path runDirectory) {
    return DataMounts.folderOf(runDirectory).map(DataFolder::new);
  }

  private static Optional<Path> target(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Excludes other commands that start, stop or delete the fabric. */
  public LiveFabric.RunLock lock() {
    String name =
        "data-" + UUID.nameUUIDFromBytes(path.toString().getBytes(StandardCharsets.UTF_8));
    FileLocks.Held held =
        FileLocks.attempt(name)
            .orElseThrow(() ->
                new OperationFailure(
                    path + " is in use by another command; wait for that command to finish"));
    return () -> {
      held.remove();
      held.close();
    };
  }

  /** The run directory that uses the folder, or did so until its processes were killed. */
  public Optional<Path> runDirectory() {
    return target(path.resolve(RUNNING))
        .filter(each -> of(each).equals(Optional.of(this)) || DataMounts.shows(each, path));
  }

  public boolean hasData() {
    return Files.exists(path.resolve(MANIFEST)) && !Files.exists(path.resolve(UNFINISHED));
  }

  /** True if Quorate has written into the folder. */
  public boolean isOurs() {
    return hasData() || Files.exists(path.resolve(UNFINISHED));
  }

  /** True if the folder's log was begun outside deterministic mode. */
  public boolean hasPlainLog() {
    return hasData() && manifest().options().getOrDefault("--deterministic", "").isEmpty();
  }

  private DataFiles files() {
    return new DataFiles(path);
  }

  /**
   * Decides how the fabric starts, and restores lost files of a folder that has data. Throws unless
   * the folder is new, or holds this fabric with these options.
   */
  public DataPlan.Start plan(Fabric fabric, Map<String, String> options, HostOptions hosts) {
    if (new AgentFiles(path).exist()) {
      throw new OperationFailure(
          path
              + " holds a part of a fabric on several machines; use `quorate live join`, or give --data another folder");
    }
    DataPlan.Start start = files().accept(DataPlan.start(holdings(), DataFiles.meansOf(hosts)));
    if (start.origin() != DataPlan.Origin.NEW) {
      attempt(() -> files().apply(start.steps()));
      requireSame(
          fabric,
          options,
          start.origin() == DataPlan.Origin.RESTART && hosts.ownFiles().holdData());
    }
    return start;
  }

  private Holdings holdings() {
    try {
      return files().read();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private void requireSame(Fabric fabric, Map<String, String> options, boolean isRestart) {
    Map<String, String> stored = manifest().options();
    Path description = RunFile.DESCRIPTION.in(path);
    Optional<String> key = StoredKeys.firstChanged(FabricFile.read(description), fabric);
    if (key.isPresent()) {
      throw new OperationFailure(
          "%s holds the data of another fabric file, and \"%s\" cannot change; write that key as in %s%s"
              .formatted(path, key.get(), description, orBeginAnew()));
    }
    boolean restarts =
        isRestart
            && !areOtherRecipes(
                stored.getOrDefault("--server", ""), options.getOrDefault("--server", ""));
    options.forEach((option, now) -> {
      String was = stored.getOrDefault(option, "");
      if (!areSameWords(was, now) && !(restarts && OF_ONE_START.contains(option))) {
        throw new OperationFailure(
            "%s differs from the first start of %s, so the replay could differ; start the fabric %s%s%s"
                .formatted(
                    option,
                    path,
                    was.isEmpty() ? "without " + option : "with " + was,
                    OF_ONE_START.contains(option)
                        ? ". With --data-in-files, the option may change after `live down`"
                        : "",
                    orBeginAnew()));
      }
    });
  }

  private String orBeginAnew() {
    return ". For a new fabric, give --data another folder, or delete this one with `quorate live down --data %s --delete-data`"
        .formatted(ShellWord.of(path.toString()));
  }

  /** A recipe's server cannot read the files of another recipe, and would start empty. */
  private static boolean areOtherRecipes(String stored, String given) {
    List<String> was = programsOf(stored);
    List<String> now = programsOf(given);
    return !was.isEmpty() && !now.isEmpty() && Collections.disjoint(was, now);
  }

  /** A stored command may name a shipped recipe by its path in the installation. */
  private static List<String> programsOf(String option) {
    String command = option.replaceFirst("(?s)^--server '(.*)'$", "$1");
    return Stream.of("", System.getProperty("quorate.home", ""))
        .map(folder -> new ServerCommand(command, Path.of(folder), System.getenv()))
        .flatMap(each -> Recipe.allOf(each).stream())
        .flatMap(each -> each.program().or(() -> shippedName(each.script().file())).stream())
        .toList();
  }

  private static Optional<String> shippedName(Path script) {
    Path folder = script.toAbsolutePath().resolveSibling(".").normalize();
    return Optional.of(String.valueOf(folder.getFileName()))
        .filter(name -> folder.endsWith("examples/servers/" + name));
  }

  /**
   * True if an option has the same value as at the fabric's earlier start. Ignores where Quorate's
   * recipes are installed, and accepts a stored value whose non-ASCII bytes release 0.6.0 garbled.
   */
  public static boolean areSameWords(String stored, String given) {
    String typed = RECIPE.matcher(given).replaceFirst("$1$2");
    return List.of(
            typed, new String(typed.getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII))
        .contains(RECIPE.matcher(stored).replaceFirst("$1$2"));
  }

  private Manifest manifest() {
    Path file = path.resolve(MANIFEST);
    try {
      JsonObject fields = JsonText.read(file);
      if (fields.number("format") != FORMAT && fields.number("format") != FORMAT_WITH_RESTARTS) {
        throw new OperationFailure(
            "%s has format %s, but this version reads formats up to %s; use the version that wrote the folder"
                .formatted(path, fields.number("format"), FORMAT_WITH_RESTARTS));
      }
      return JsonRecords.of(Manifest.class, fields);
    } catch (IOException | IllegalArgumentException | ArithmeticException e) {
      throw new OperationFailure(
          file + " cannot be read: " + e.getMessage() + "; check the disk for errors", e);
    }
  }

  /**
   * Prepares a folder that has no data. The folder stays unfinished until {@link #finish}.
   *
   * @param options the words that were given for each option; empty for an option that was left out
   */
  public void begin(DataPlan.Start start, Fabric fabric, Map<String, String> options) {
    attempt(() -> {
      if (path.startsWith(named(AgentFiles.root()).path())) {
        RunFiles.makeOpen(AgentFiles.root()); // Other fabrics' processes pass through it.
      }
      Files.createDirectories(path);
      makePrivate();
      files().apply(start.steps());
      JsonText.write(path.resolve(MANIFEST), new Manifest(FORMAT, options));
      describe(fabric);
    });
  }

  /**
   * Stores the changed fabric file and command-line options in the {@code --data} folder. First
   * call {@link #plan}, which checks that the changes are compatible with the stored data.
   */
  public void update(Fabric fabric, Map<String, String> options, boolean mayRestart) {
    Manifest stored = manifest();
    Manifest next =
        new Manifest(
            mayRestart ? FORMAT_WITH_RESTARTS : stored.format(),
            Files.exists(restartMark(path)) ? options : stored.options());
    attempt(() -> {
      if (!next.equals(stored)) {
        AtomicFile.replaceDurably(path.resolve(MANIFEST), JsonText.write(next));
      }
      if (!Files.readString(RunFile.DESCRIPTION.in(path)).equals(FabricFile.write(fabric))) {
        describe(fabric);
      }
    });
  }

  /**
   * Returns the path of the marker file for a pending restart. The file is created when a stop of
   * the fabric saves the servers' data, and is deleted when a new server has caught up.
   */
  public static Path restartMark(Path folder) {
    return new DataFiles(folder).path(Holdings.RESTARTING);
  }

  /**
   * Updates the backup copies of the files in the {@code --data} folder that all members need, such
   * as the fabric file. Call after each start of the fabric.
   */
  public void keepSpareFiles() {
    attempt(() -> files().apply(DataPlan.keepSpares(holdings(), this::differsFromSpare)));
  }

  private boolean differsFromSpare(String name) {
    Path spare = path.resolve(Holdings.SPARES).resolve(name);
    try {
      return Files.mismatch(spare, path.resolve(name)) >= 0;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private void makePrivate() throws IOException {
    Files.setAttribute(path, "unix:uid", 0);
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
  }

  private void describe(Fabric fabric) throws IOException {
    AtomicFile.replaceDurably(RunFile.DESCRIPTION.in(path), FabricFile.write(fabric));
  }

  /** Makes the files of the first start durable. No switch process may run before this call. */
  public void finish() {
    new Shell(path).run("sync", "--file-system", path.toString());
    attempt(() -> {
      Files.delete(path.resolve(UNFINISHED));
      FileTrees.sync(path);
    });
  }

  /** True if the disk of this folder has room for the files of starting processes. */
  public static boolean hasRoomToStart(Path folder) {
    return folder.toFile().getUsableSpace() >= START_BYTES;
  }

  /** The fabric that is built next in this run directory keeps its files here. */
  public void attach(Path runDirectory) {
    if (!hasRoomToStart(path)) {
      throw new OperationFailure(
          "the disk of "
              + path
              + " is full, but no data is lost; make room, and run the same command again");
    }
    attempt(() -> {
      makePrivate();
      Files.deleteIfExists(path.resolve(RUNNING));
      Files.createSymbolicLink(path.resolve(RUNNING), runDirectory);
      DataMounts.attach(path, runDirectory);
    });
  }

  /** Deletes the data of a stopped fabric. Other people's files stay, and so does a mount point. */
  public void delete() {
    attempt(() -> {
      files().apply(DataPlan.erase(holdings()));
      var _ = path.toFile().delete();
    });
  }

  /**
   * Call after a failed first start, when its processes have ended. Unless an application has sent
   * a request, the next start begins anew, and so may have another command.
   */
  public void forgetIfUnused(Fabric fabric) {
    if (fabric.switches().stream()
        .allMatch(each -> new UnusedMark(new SwitchFiles(path, each.name())).exists())) {
      attempt(() -> Files.writeString(path.resolve(UNFINISHED), ""));
    }
  }

  private void attempt(Work work) {
    try {
      work.run();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private OperationFailure unusable(IOException e) {
    return new OperationFailure(
        "cannot use %s: %s; check the path and its disk".formatted(path, FileErrors.of(path, e)),
        e);
  }
}
