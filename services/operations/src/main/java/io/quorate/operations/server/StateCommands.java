package io.quorate.operations.server;

import io.quorate.base.disk.FileTrees;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user's commands that save and load a server's state. They run as root and see only a
 * file of root's, because the switch processes could plant links in their own directories.
 */
record StateCommands(Deployment live, HostOptions options, SwitchFileAccess files) {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  void save(ServicePort host, Path file) {
    withStateFile(state -> {
      run("--save", options.save(), host, state);
      if (!Files.isRegularFile(state)) {
        throw new OperationFailure("--save did not write $STATE_FILE");
      }
      try (OutputStream to = Channels.newOutputStream(files.replace(file))) {
        Files.copy(state, to);
      }
    });
  }

  void load(ServicePort host, Path file) {
    withStateFile(state -> {
      try (InputStream from = files.read(file)) {
        Files.copy(from, state);
      }
      run("--load", options.load(), host, state);
    });
  }

  private void run(String option, @Nullable String command, ServicePort host, Path state) {
    if (command == null) {
      throw new OperationFailure("no " + option + " was given");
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
      throw new OperationFailure("cannot copy the state: " + e.getMessage(), e);
    }
  }
}
