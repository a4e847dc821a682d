package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.operations.server.ChangedFiles;
import io.quorate.operations.server.FirstEnvironment;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.OwnFiles;
import io.quorate.ovs.switchprocess.LaunchOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code live up} and {@code live join} for a server that lasts: whether it can
 * start again from its own files.
 */
final class LastingOptions {
  @Option(
      names = "--data-in-files",
      description =
          "A new server can start from the files in $SERVER_DIR, without loss. `live restart` and"
              + " `live down` then replace the log by those files (docs/run/operate.md). A recipe"
              + " declares that by itself.")
  private boolean isDataInFiles;

  @Option(
      names = "--flush",
      paramLabel = "COMMAND",
      description =
          "Shell command that makes a server write its data to $SERVER_DIR, before a backup or a"
              + " restart. Default: the script flush of the recipe.")
  private @Nullable String flush;

  @Option(
      names = "--shut-down",
      paramLabel = "COMMAND",
      description =
          "Shell command that ends a server in order, before a backup or a restart. What still runs"
              + " then gets SIGTERM. The command 'true' also accepts any exit code of the server."
              + " Default: the script shut-down of the recipe.")
  private @Nullable String shutDown;

  @Option(
      names = "--restart-at",
      paramLabel = "HH:MM|never",
      description =
          "Local time at which servers whose data is in files may restart, to shorten a log that"
              + " has reached --host-log. Connections break then (docs/run/operate.md). Default:"
              + " as soon as the log has that size.")
  private @Nullable String restartAt;

  @Option(
      names = "--former-versions",
      description =
          "Let servers that replay their log go on with the former versions of changed programs,"
              + " settings and passwords (docs/run/operate.md).")
  private boolean keepsFormerVersions;

  private boolean canRestart = true;

  /** Machines without a shared key cannot tell each other's files from forged ones. */
  void withoutSharedKey() {
    if (isDataInFiles) {
      throw BadFile.whole("--data-in-files", "needs --keys", "see docs/run/machines.md");
    }
    canRestart = false;
  }

  LaunchOptions addTo(LaunchOptions launch, Fabric fabric) {
    HostOptions hosts = launch.hosts();
    String server = launch.server();
    if (server != null && hosts.isDeterministic()) {
      boolean mayRestart = canRestart && hosts.save() == null && fabric.services().size() == 1;
      OwnFiles own = ownFiles(server, mayRestart && ShippedRecipes.declaresDataInFiles(server));
      hosts = hosts.with(hosts.criu(), hosts.files(), hosts.start(), own);
      checkRestartTime(hosts);
      return launch.withHosts(hosts);
    }
    checkRestartTime(hosts);
    if (isDataInFiles || flush != null || shutDown != null) {
      throw BadFile.whole(
          isDataInFiles ? "--data-in-files" : flush != null ? "--flush" : "--shut-down",
          "needs --server in deterministic mode",
          "see docs/run/operate.md");
    }
    return launch;
  }

  private void checkRestartTime(HostOptions hosts) {
    if (restartAt == null || restartAt.equals(OwnFiles.NEVER)) {
      return;
    }
    if (!restartAt.matches("([01]\\d|2[0-3]):[0-5]\\d")) {
      throw BadFile.whole(
          "--restart-at " + restartAt, "is not a time of day", "write one such as 03:30, or never");
    }
    if (!hosts.restartsByItself()) {
      throw BadFile.whole(
          "--restart-at",
          "needs a --server whose data is in files, in a fabric on disk",
          "see docs/run/operate.md");
    }
  }

  private OwnFiles ownFiles(String server, boolean isDeclared) {
    String flushing = flush == null ? ShippedRecipes.beside(server, "flush") : flush;
    String ending = shutDown == null ? ShippedRecipes.beside(server, "shut-down") : shutDown;
    if (isDeclared && flushing == null && ending == null) {
      flushing = "true"; // The recipe's server writes its data by itself, and may have none.
    }
    return new OwnFiles(isDataInFiles || isDeclared, flushing, ending, restartAt);
  }

  /**
   * The changes that the servers must not miss if they replay the log in this folder. Servers that
   * cannot restart from files go on with the former versions of what the user has not named.
   */
  ChangedFiles changes(Path folder, LaunchOptions launch, Consumer<String> warnings) {
    String server = launch.server();
    if (server == null || keepsFormerVersions) {
      return ChangedFiles.NONE;
    }
    ChangedFiles all = ChangedFiles.in(folder);
    if (all.isEmpty() || launch.hosts().ownFiles().holdData()) {
      return all;
    }
    ChangedFiles named = all.namedBy(new FirstEnvironment(folder).follow(server));
    if (named.isEmpty()) {
      warnings.accept(
          "changed: %s; the servers keep the former versions, because their data comes back only by a replay"
              .formatted(all.names()));
    }
    return named;
  }

  /** Throws if the replay of the log in this folder would ignore a change of the environment. */
  void requireSameEnvironment(Path folder, LaunchOptions launch, String remedy) {
    String server = launch.server();
    if (server == null || keepsFormerVersions) {
      return;
    }
    FirstEnvironment first = new FirstEnvironment(folder);
    List<String> changed = new ArrayList<>(first.shadowedFiles(server, Path.of("")));
    if (first.isFinal()) {
      first.changedVariables(server, System.getenv()).forEach(each -> changed.add("$" + each));
    }
    if (!changed.isEmpty()) {
      throw BadFile.whole(
          String.join(", ", changed),
          "changed after the servers had started, but their data comes back only by a replay with the former version",
          "add --former-versions to go on without the change. " + remedy);
    }
  }
}
