package io.quorate.fabric.run;

import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.base.file.YamlFile;
import io.quorate.base.text.Printable;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.script.RequestScript;
import io.quorate.hosts.process.ServerProgram;
import io.quorate.hosts.process.ServerVersion;
import io.quorate.hosts.process.StartOptions;
import io.quorate.hosts.step.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a run directory says of its real server, in {@code server.yaml}. The directory may come from
 * anyone, so its command and its folder of files are only ever shown to the user.
 *
 * @param files the folder with which the server started; empty for none
 * @param workload the built-in protocol that clients spoke; null for none
 */
public record SavedServer(
    String command,
    String files,
    Duration stepTimeout,
    StartOptions start,
    boolean isTcp,
    @Nullable Protocol workload,
    @Nullable RequestScript script,
    ServerVersion version) {
  private static final String NAME = "server.yaml";
  private static final String REQUESTS = "requests.txt";
  private static final int FORMAT = 1;

  /**
   * The format version of a saved run's {@code server.yaml} if the server has non-default startup
   * options. Release 0.6.0 cannot read this version.
   */
  private static final int FORMAT_WITH_START = 2;

  /** The format of a server with {@code --revision}. Release 0.7.0 cannot read it. */
  private static final int FORMAT_WITH_REVISION = 3;

  private static final List<String> KEYS =
      List.of(
          "format",
          "command",
          "files",
          "step-timeout",
          "start-timeout",
          "ignore-seccomp",
          "revision",
          "tcp",
          "workload",
          "requests",
          "version");

  static void write(RealServer server, StagedDirectory directory) throws IOException {
    ServerProgram program = server.program();
    List<String> lines = new ArrayList<>();
    lines.add("# The real server of this run. Quorate never runs the command from this file.");
    boolean hasStart = !program.start().equals(StartOptions.DEFAULT);
    Integer revision = program.start().revision();
    int format = hasStart ? FORMAT_WITH_START : FORMAT;
    lines.add("format: " + (revision == null ? format : FORMAT_WITH_REVISION));
    lines.add("command: " + Entry.yamlText(program.command()));
    if (program.files() != null) {
      lines.add("files: " + Entry.yamlText(String.valueOf(program.files())));
    }
    lines.add("step-timeout: " + Units.time(program.stepTimeout().toNanos()));
    if (hasStart) {
      lines.add("start-timeout: " + Units.time(program.start().timeout().toNanos()));
      lines.add("ignore-seccomp: " + program.start().ignoresSeccomp());
    }
    if (revision != null) {
      lines.add("revision: " + revision);
    }
    lines.add("tcp: " + server.hasStreams());
    if (server.workload() != null) {
      lines.add("workload: " + server.workload().text());
    }
    lines.add("requests: " + (server.script() != null));
    if (server.script() != null) {
      directory.write(REQUESTS, server.script().text());
    }
    ServerVersion version = program.version();
    if (version != null && !version.files().isEmpty()) {
      lines.add("version:");
      version
          .files()
          .forEach((file, hash) ->
              lines.add(
                  "  - {file: %s, hash: %s}"
                      .formatted(Entry.yamlText(file), Entry.yamlText(hash))));
    }
    directory.write(NAME, String.join("\n", lines) + "\n");
  }

  /** Null if the run had no real server. Throws {@link BadFile} if a file is damaged. */
  public static @Nullable SavedServer of(Path run) {
    if (!Files.exists(run.resolve(NAME))) {
      return null;
    }
    Fields fields = YamlFile.parse(TextFile.read(run.resolve(NAME))).fields("a server", KEYS);
    Entry format = fields.need("format", "format: " + FORMAT);
    String number = format.text("a number");
    boolean hasStart = !number.equals(Integer.toString(FORMAT));
    if (!number.matches("[%s-%s]".formatted(FORMAT, FORMAT_WITH_REVISION))) {
      throw format.bad("unknown format", "use the version of Quorate that made the run");
    }
    boolean isTcp = fields.need("tcp", "tcp: true").yesOrNo();
    Entry files = fields.get("files");
    Entry workload = fields.get("workload");
    return new SavedServer(
        fields.need("command", "command: ./serve").text("a command"),
        files == null ? "" : files.text("a folder"),
        Duration.ofNanos(
            Units.timeNs(
                fields.need("step-timeout", "step-timeout: 5s"), 1, ScenarioFile.DURATION_NS_MAX)),
        hasStart ? start(fields) : StartOptions.DEFAULT,
        isTcp,
        workload == null ? null : Workload.parse(workload.text("a workload")).protocol(),
        fields.need("requests", "requests: true").yesOrNo()
            ? RequestScript.read(run.resolve(REQUESTS), isTcp)
            : null,
        version(fields.get("version")));
  }

  private static StartOptions start(Fields fields) {
    long timeoutNs =
        Units.timeNs(
            fields.need("start-timeout", "start-timeout: 120s"),
            StartOptions.TIMEOUT_MIN.toNanos(),
            StartOptions.TIMEOUT_MAX.toNanos());
    StartOptions start = StartOptions.DEFAULT.withTimeout(Duration.ofNanos(timeoutNs));
    Entry revision = fields.get("revision");
    if (revision != null) {
      start =
          start.withRevision(
              (int) Units.count(revision, "revisions", Revision.SECOND, Revision.NEWEST));
    }
    return fields.need("ignore-seccomp", "ignore-seccomp: false").yesOrNo()
        ? start.ignoringSeccomp()
        : start;
  }

  private static ServerVersion version(@Nullable Entry list) {
    SortedMap<String, String> hashes = new TreeMap<>();
    for (Entry each : list == null ? List.<Entry>of() : list.list("a list of files")) {
      Fields fields = each.fields("a file", List.of("file", "hash"));
      hashes.put(
          fields.need("file", "file: serve").text("a name"),
          fields.need("hash", "hash: 01ab").text("a hash"));
    }
    return new ServerVersion(hashes);
  }

  /** The run's application, with the program that the user has named. */
  public RealServer with(ServerProgram program) {
    return new RealServer(program, isTcp, workload, script, null);
  }

  /**
   * How a server that has run since differs from the run's; empty if the run has none, or the same.
   */
  public static List<String> changes(Path run, Application now) {
    SavedServer saved = of(run);
    if (saved == null || !(now instanceof RealServer server)) {
      return List.of();
    }
    ServerVersion version = server.program().version();
    List<String> changes =
        new ArrayList<>(version == null ? List.of() : saved.version.differences(version));
    changes.replaceAll(file -> file + " differs");
    if (!saved.command.equals(server.program().command())) {
      changes.add("the command was " + saved.command);
    }
    return changes.stream().map(Printable::line).toList();
  }
}
