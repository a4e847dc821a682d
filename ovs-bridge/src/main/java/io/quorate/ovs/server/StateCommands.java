package io.quorate.ovs.server;

import io.quorate.base.disk.FileTrees;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user's commands that save and load a server's state. They run as root and see only a
 * file of root's, because the switch processes could plant links in their own directories.
 *
 * @param asSwitch runs work with the file permissions of the switch processes
 */
record StateCommands(Deployment live, HostOptions options, Consumer<Runnable> asSwitch) {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  void save(ServicePort host, Path file) {
    withStateFile(
        state -> {
          run("--save", options.save(), host, state);
          if (!Files.isRegularFile(state)) {
            throw new TopologyException("--save did not write $STATE_FILE");
          }
          try (InputStream from = Files.newInputStream(state)) {
            withOwn(file, own -> Files.copy(from, own, StandardCopyOption.REPLACE_EXISTING));
          }
        });
  }

  void load(ServicePort host, Path file) {
    withStateFile(
        state -> {
          try (OutputStream to = Files.newOutputStream(state)) {
            withOwn(file, own -> Files.copy(own, to));
          }
          run("--load", options.load(), host, state);
        });
  }

  private void run(String option, @Nullable String command, ServicePort host, Path state) {
    if (command == null) {
      throw new TopologyException("no " + option + " was given");
    }
    new HostCommand(live, host, command, Map.of("STATE_FILE", state.toString()))
        .await(option, TIMEOUT);
  }

  private interface FileWork {
    void with(Path file) throws IOException;
  }

  private void withStateFile(FileWork work) {
    try {
      Path folder = Files.createTempDirectory(RunFile.SERVERS.in(live.runDirectory()), "state");
      try {
        work.with(folder.resolve("state"));
      } finally {
        FileTrees.delete(folder);
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private void withOwn(Path file, FileWork work) {
    if (!file.normalize().startsWith(RunFile.SWITCHES.in(live.runDirectory()))) {
      throw new TopologyException(file + " is not a file of a switch process");
    }
    asSwitch.accept(
        () -> {
          try {
            work.with(file);
          } catch (IOException e) {
            throw failed(e);
          }
        });
  }

  private static TopologyException failed(IOException e) {
    return new TopologyException("cannot copy the state: " + e.getMessage(), e);
  }
}
