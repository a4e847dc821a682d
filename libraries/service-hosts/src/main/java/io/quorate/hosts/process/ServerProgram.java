package io.quorate.hosts.process;

import io.quorate.fabric.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A server that many runs start again and again. It remembers the version of the first copy that
 * has started, since finding a version reads all of the server's files. Thread-safe.
 */
public final class ServerProgram {
  public static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  private final String command;
  private final @Nullable Path files;
  private final Duration stepTimeout;
  private final StartOptions start;

  /**
   * The simulator itself has no call that starts a process, so that its other tests count as pure.
   */
  private final Function<ServerCommand, ServerProcess> launcher;

  private @Nullable ServerVersion version;

  /**
   * @param command a shell command that runs the server in the foreground
   * @param files the folder with which each copy starts; null for an empty one
   * @param stepTimeout the processor time after which a step counts as hung
   */
  public ServerProgram(String command, @Nullable Path files, Duration stepTimeout) {
    this(command, files, stepTimeout, StartOptions.DEFAULT, ServerProcess::launch);
  }

  private ServerProgram(
      String command,
      @Nullable Path files,
      Duration stepTimeout,
      StartOptions start,
      Function<ServerCommand, ServerProcess> launcher) {
    this.start = start;
    this.launcher = launcher;
    this.command = command;
    this.files = files;
    this.stepTimeout = stepTimeout;
  }

  /** The same command with other settings, and with a version that is not known yet. */
  public ServerProgram with(@Nullable Path otherFiles, Duration otherTimeout) {
    return new ServerProgram(command, otherFiles, otherTimeout, start, launcher);
  }

  public ServerProgram with(StartOptions other) {
    return new ServerProgram(command, files, stepTimeout, other, launcher);
  }

  public StartOptions start() {
    return start;
  }

  public String command() {
    return command;
  }

  public @Nullable Path files() {
    return files;
  }

  public Duration stepTimeout() {
    return stepTimeout;
  }

  /** Launches a copy, which waits for its start step. */
  public ServerProcess launch(Service service, String hostName, int hostAddress) {
    ServerCommand placed =
        ServerCommand.of(command, service.udpPort())
            .withService(service.ipv4())
            .onHost(hostName, hostAddress)
            .withStart(start)
            .withHangLimit(stepTimeout);
    return launcher.apply(files == null ? placed : placed.withFiles(files));
  }

  /** Call when a copy has taken its start step. */
  public synchronized void started(ServerProcess copy) {
    version = version == null ? copy.version() : version;
  }

  /** Null until a copy has started. */
  public synchronized @Nullable ServerVersion version() {
    return version;
  }
}
