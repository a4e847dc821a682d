package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.operations.server.ImageScript;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.OwnFiles;
import io.quorate.ovs.topology.SystemPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options for the servers that Quorate starts: how they start, which files they begin with, and
 * how their state is saved.
 */
final class ServerDataOptions {

  private static final String NONE = "none";

  @Option(
      names = "--files",
      paramLabel = "DIR",
      description =
          "Folder whose files every new server finds in $SERVER_DIR, such as a backup. The fabric"
              + " copies them at its first start (docs/run/operate.md). Default: none.")
  private @Nullable Path files;

  @Option(
      names = "--criu",
      paramLabel = "PATH|none",
      description =
          "The CRIU that saves exact images of servers in deterministic mode, so that the log can be"
              + " trimmed. Default: criu on the PATH, if it works and there is no --save.")
  private @Nullable String criu;

  @Mixin private final ServerStartOptions start = new ServerStartOptions();

  private boolean isTried;
  private @Nullable Path working;

  /** Machines without a shared key cannot tell each other's images from forged ones. */
  void withoutSharedKey() {
    refuseCriu("needs --keys");
    criu = NONE;
  }

  HostOptions complete(HostOptions hosts, @Nullable String server) {
    boolean hasServer = server != null;
    if (files != null && !hasServer) {
      throw BadFile.whole("--files", "needs --server", "name the server that reads the files");
    }
    // The switches choose the revision, also for servers that the user starts.
    if (!hasServer
        && !start.words().isEmpty()
        && !start.words().getFirst().equals(ServerStartOptions.REVISION)) {
      throw BadFile.whole(start.words().getFirst(), "needs --server", "leave the option out");
    }
    if (start.read().ignoresSeccomp() && !hosts.isDeterministic()) {
      throw BadFile.whole("--ignore-seccomp", "needs deterministic mode", "leave the option out");
    }
    if (start.read().revision() != null && !hosts.isDeterministic()) {
      throw BadFile.whole(
          ServerStartOptions.REVISION, "needs deterministic mode", "leave the option out");
    }
    if (hosts.save() != null) {
      refuseCriu("contradicts --save");
    } else if (!hasServer || !hosts.isDeterministic()) {
      refuseCriu("needs --server in deterministic mode");
    } else if (!isTried && !NONE.equals(criu)) {
      working = criu == null ? onPath() : named(criu);
      isTried = true;
    }
    return hosts.with(
        working,
        files == null ? null : files.toAbsolutePath().normalize(),
        start.read(),
        OwnFiles.UNKNOWN);
  }

  private void refuseCriu(String why) {
    if (criu != null && !criu.equals(NONE)) {
      throw BadFile.whole("--criu", why, "see docs/run/operate.md#images");
    }
  }

  private static @Nullable Path onPath() {
    return SystemPrograms.ofThisProcess()
        .find("criu")
        .map(Path::toAbsolutePath)
        .filter(ServerDataOptions::passesTrial)
        .orElse(null);
  }

  private static boolean passesTrial(Path program) {
    String failure = ImageScript.check(program);
    if (!failure.isEmpty()) {
      System.err.println(
          "warning: there will be no images, because %s fails its trial: %s"
              .formatted(program, Printable.line(failure)));
    }
    return failure.isEmpty();
  }

  private static Path named(String name) {
    Path program =
        SystemPrograms.ofThisProcess()
            .find(name)
            .filter(_ -> !name.contains("/"))
            .orElse(Path.of(name))
            .toAbsolutePath();
    String failure =
        Files.isRegularFile(program) && Files.isExecutable(program)
            ? ImageScript.check(program)
            : "is not a program";
    if (!failure.isEmpty()) {
      throw BadFile.whole(
          "--criu " + name,
          failure,
          "name CRIU 4.2 or later and run as root, or write --criu none");
    }
    return program;
  }
}
