package io.quorate.operations.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.hosts.process.ProcessLimits;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.recipe.ServerCommand;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.SystemPrograms;
import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the environment variables, umask, limits and working directory with which a service's
 * servers first started. In deterministic mode, later servers get the same environment, because a
 * replay may depend on it. Data from release 0.6.0 or earlier has no stored environment.
 */
public record FirstEnvironment(Path runDirectory) {

  /** Matches the names of files whose existence shows that a server has already processed input. */
  private static final Pattern TRACE_OF_A_SERVER =
      Pattern.compile("(replies\\d+|files\\d+|image\\d+|state)-.*");

  private static final Pattern RELATIVE_PROGRAM = Pattern.compile("[\\w.-]+/[\\w./-]+(?=\\s|$)");

  private static final Pattern PATH_WORD = Pattern.compile("[\\w./-]+");

  /** A variable as a script in the shell, Python, JavaScript, Ruby or Java names it. */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?:\\$\\{?|process\\.env\\.|(?i:env(?:iron)?(?:\\.get|\\.fetch)?)[(\\[][\"'])([A-Za-z_]\\w*)");

  /** These differ between two logins, or are set for each server anew. */
  private static final Pattern OF_THE_SHELL =
      Pattern.compile(
          "PATH|HOME|PWD|USER|LOGNAME|SHELL|TERM|TMPDIR|LC_ALL|JAVA_HOME|(SSH|SUDO)_\\w+|"
              + "HOST_(NAME|ADDRESS)|SERVICE_(ADDRESS|PORT)|SERVER_DIR");

  private static final String STAND_IN = "mkdir -p \"$0\" && mount --bind . \"$0\" && exec \"$@\"";

  private static final int CAP_SYS_RESOURCE = 24;

  private record Stored(String folder, boolean wasFolderEmpty, Map<String, String> variables) {

    /**
     * True if the servers' original working directory is missing or has become empty. An empty
     * directory may be only a mount point that Quorate created in place of the missing directory.
     */
    boolean isFolderGone() {
      return !new File(folder).isDirectory() || (isEmpty(folder) && !wasFolderEmpty);
    }
  }

  private Path file() {
    return RunFile.KEPT.in(runDirectory).resolve("environment1.json");
  }

  /**
   * The environment variables and working directory that one machine proposes for the servers of
   * all machines.
   *
   * @param record the environment as stored on disk; empty if an old release stored none
   * @param isFinal true if a server has already run with this environment
   */
  public record Offer(String record, boolean isFinal) {}

  public boolean isStored() {
    return Files.exists(file());
  }

  /**
   * True if the servers' stored environment variables and working directory must not change,
   * because a replay depends on them. False while a restart from saved files is pending.
   */
  public boolean isFinal() {
    return hasServed() && !Files.exists(DataFolder.restartMark(runDirectory));
  }

  /**
   * Stores the environment variables and working directory for the servers, so that later starts
   * can reuse both. Call before the servers start, if the fabric runs on a single machine.
   */
  void keep(String command, boolean takesImages) throws IOException {
    adopt(offer(command, takesImages));
  }

  public Offer offer(String command, boolean takesImages) throws IOException {
    if (isFinal()) {
      return new Offer(isStored() ? Files.readString(file()) : "", true);
    }
    Map<String, String> variables = new TreeMap<>(System.getenv());
    variables.remove(Shell.MARK);
    variables.put("PATH", SystemPrograms.ofThisProcess().path());
    variables.put("LC_ALL", Shell.locale());
    variables.put(ProcessLimits.VARIABLE, ProcessLimits.ofThisProcess());
    chooseLocale(command, variables);
    if (takesImages && !canSaveOtherUsers()) {
      variables.putIfAbsent("SERVER_USER", "root"); // The recipes run as that user.
    }
    return new Offer(JsonText.write(new Stored(here(), isEmpty(here()), variables)), false);
  }

  /** CRIU reads the limits of another user's process, for which a container may lack the right. */
  private static boolean canSaveOtherUsers() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(each -> each.startsWith("CapEff:"))
        .anyMatch(each -> new BigInteger(each.split("\\s+", -1)[1], 16).testBit(CAP_SYS_RESOURCE));
  }

  /**
   * Throws if the environment of another machine lacks a password that this process was given, and
   * that the server's command or one of its scripts names.
   */
  public void requireOwnPasswords(String command, Map<String, String> present) {
    List<String> texts = new ArrayList<>(List.of(command));
    follow(command).scripts().forEach(each -> texts.add(each.text()));
    Stored first = read();
    for (String name : List.of("REDISCLI_AUTH", "PGPASSWORD", "MYSQL_PWD", "SHARED_SECRET")) {
      String own = texts.stream().anyMatch(each -> each.contains(name)) ? present.get(name) : null;
      if (first != null && own != null && !own.equals(first.variables().get(name))) {
        throw new OperationFailure(
            "the servers take their environment from another machine, whose $%s differs; give all machines the same password"
                .formatted(name));
      }
    }
  }

  /** Follows a command in the folder, and with the variables, that the next servers get. */
  public ServerCommand follow(String command) {
    Stored first = isFinal() ? read() : null;
    if (first == null) {
      return ServerCommand.here(command);
    }
    return follow(command, first);
  }

  private static ServerCommand follow(String command, Stored first) {
    File folder = new File(first.isFolderGone() ? here() : first.folder());
    return new ServerCommand(withProgramFrom(folder, command), folder.toPath(), first.variables());
  }

  /**
   * Stores the proposed environment variables and working directory for the servers. Does nothing
   * if a replay on this machine already depends on the environment stored earlier.
   */
  public void adopt(Offer offer) throws IOException {
    if (isFinal()) {
      return;
    }
    var _ = PrivateFolders.make(RunFile.KEPT.in(runDirectory));
    if (offer.record().isEmpty()) {
      Files.deleteIfExists(file());
    } else {
      AtomicFile.replaceDurably(file(), offer.record());
    }
  }

  /**
   * The variables that this command or its scripts name, and whose present value is not the stored
   * one. A variable without a present value is no change.
   */
  public List<String> changedVariables(String command, Map<String, String> present) {
    Stored first = read();
    if (first == null) {
      return List.of();
    }
    StringBuilder text = new StringBuilder(command);
    follow(command, first).scripts().forEach(each -> text.append('\n').append(each.text()));
    return VARIABLE
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .filter(name -> present.containsKey(name) && !OF_THE_SHELL.matcher(name).matches())
        .filter(name -> !Objects.equals(present.get(name), first.variables().get(name)))
        .distinct()
        .toList();
  }

  /**
   * The files that this command names by a relative path, and that differ between a new working
   * directory and the one in which the servers will run again.
   */
  public List<String> shadowedFiles(String command, Path here) {
    Stored first = isFinal() ? read() : null;
    if (first == null) {
      return List.of();
    }
    Path former = Path.of(first.folder());
    return PATH_WORD
        .matcher(command)
        .results()
        .map(MatchResult::group)
        .filter(each -> differ(here.resolve(each), former.resolve(each)))
        .distinct()
        .toList();
  }

  private static boolean differ(Path one, Path other) {
    return Files.isRegularFile(one)
        && Files.isRegularFile(other)
        && UncheckedIo.get(() -> Files.mismatch(one, other)) >= 0;
  }

  /**
   * Sets LC_ALL=C for a command, unless the command or the working directory has non-ASCII
   * characters, which a JVM cannot read in that locale.
   */
  static void chooseLocale(String command, Map<String, String> variables) {
    if (isAscii(command + here())) {
      variables.put("LC_ALL", "C");
    }
  }

  /**
   * Gives a new server process the environment variables and working directory that the service's
   * first servers had, so that a replay behaves the same. Returns the command to run.
   */
  String restore(ProcessBuilder server, String command) {
    Map<String, String> variables = server.environment();
    Stored first = read();
    if (first == null) {
      variables.put("LC_ALL", "C");
      variables.put(ProcessLimits.VARIABLE, ProcessLimits.INHERITED);
      return withQuestionMarks(command);
    }
    variables
        .keySet()
        .removeIf(name -> !name.equals(Shell.MARK) && !first.variables().containsKey(name));
    // Sets only the environment variables that differ from the inherited values, since Java would
    // corrupt a value that is not valid text.
    first
        .variables()
        .forEach((name, value) -> {
          if (!value.equals(variables.get(name))) {
            variables.put(name, value);
          }
        });
    File folder = new File(first.folder());
    server.directory(folder.isDirectory() ? folder : null);
    return withProgramFrom(folder, command);
  }

  /**
   * Adds the server's stored environment variables to the environment of a helper command, such as
   * {@code --flush}, where they are missing. The command may need the server's password, say.
   */
  void addMissing(Map<String, String> variables) {
    Optional.ofNullable(read())
        .ifPresent(first -> first.variables().forEach(variables::putIfAbsent));
  }

  /**
   * Resolves a command's relative program path against the current directory, if the program is
   * missing from the servers' original working directory.
   */
  private static String withProgramFrom(File folder, String command) {
    Matcher program = RELATIVE_PROGRAM.matcher(command);
    return program.lookingAt() && !new File(folder, program.group()).exists()
        ? "'" + here().replace("'", "'\\''") + "'/" + command
        : command;
  }

  /**
   * If the servers' original working directory is gone, wraps a command so that the current
   * directory is mounted at the old path. A fabric on one machine ({@code isAlone}) skips the mount
   * while no replay depends on the old path.
   */
  public List<String> withFolder(List<String> command, boolean isAlone) {
    Stored first = read();
    if (first == null || !first.isFolderGone() || (isAlone && !isFinal())) {
      return command;
    }
    return Stream.concat(
            Stream.of(
                "unshare",
                "--mount",
                "--propagation",
                "slave",
                "sh",
                "-c",
                STAND_IN,
                first.folder()),
            command.stream())
        .toList();
  }

  /**
   * Returns a warning if the servers will start in their original working directory instead of the
   * current directory, or with "?" in place of their command's non-ASCII characters.
   */
  public Optional<String> warning(String command) {
    if (!isFinal()) {
      return Optional.empty();
    }
    Stored first = read();
    if (first == null) {
      return Optional.of(
              "an earlier release began this log, and gave the servers a ? for each byte"
                  + " outside ASCII in --server; that stays so until you start a new fabric")
          .filter(_ -> !isAscii(command));
    }
    String what =
        first.isFolderGone()
            ? ", which is gone; they find the current folder under that path"
            : ", and run there again";
    return Optional.of("the servers were first started in " + first.folder() + what)
        .filter(_ -> !first.folder().equals(here()));
  }

  private @Nullable Stored read() {
    try {
      return Files.exists(file()) ? JsonRecords.of(Stored.class, JsonText.read(file())) : null;
    } catch (IOException | IllegalArgumentException e) {
      throw new OperationFailure(
          "%s cannot be read: %s; restore the file, or delete it to use the present environment"
              .formatted(file(), e.getMessage()),
          e);
    }
  }

  private boolean hasServed() {
    return hasTrace(RunFile.SWITCHES.in(runDirectory).toFile());
  }

  /**
   * Searches a folder tree for a file which shows that a server has processed input. Unlike {@link
   * Files#walk}, the search tolerates files that a running member deletes meanwhile.
   */
  private static boolean hasTrace(File entry) {
    if (entry.isFile()) {
      return TRACE_OF_A_SERVER.matcher(entry.getName()).matches();
    }
    return !Files.isSymbolicLink(entry.toPath())
        && Stream.ofNullable(entry.listFiles())
            .flatMap(Stream::of)
            .anyMatch(FirstEnvironment::hasTrace);
  }

  /** Replaces each non-ASCII byte of a server's command with "?", as releases up to 0.6.0 did. */
  private static String withQuestionMarks(String command) {
    return new String(command.getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII)
        .replaceAll("\\P{ASCII}", "?");
  }

  private static boolean isAscii(String text) {
    return StandardCharsets.US_ASCII.newEncoder().canEncode(text);
  }

  private static boolean isEmpty(String folder) {
    String[] names = new File(folder).list();
    return names == null || names.length == 0;
  }

  private static String here() {
    return System.getProperty("user.dir");
  }
}
