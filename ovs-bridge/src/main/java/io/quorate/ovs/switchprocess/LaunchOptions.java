package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.node.log.LogOptions;
import io.quorate.ovs.edge.ListenAddress;
import io.quorate.ovs.limits.FileLimits;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options of a live fabric's processes, stored so that a later command can restart them.
 *
 * @param record whether the switches record their inputs for {@code quorate replay}
 * @param key file with the key that authenticates frames; null for none
 * @param server shell command for service hosts; null for the built-in servers
 * @param fastPath whether the kernel may handle routine frames
 * @param listen the address of {@code --listen} on this machine; null for none
 * @param limits what fits this machine; it is set only on the command line of a process
 */
public record LaunchOptions(
    PortKind port,
    long seed,
    boolean record,
    @Nullable Path key,
    int segmentBytes,
    long capacityBytes,
    @Nullable String server,
    HostOptions hosts,
    Boolean fastPath,
    @Nullable ListenAddress listen,
    FileLimits limits) {

  public LaunchOptions {
    // Older files lack these fields.
    hosts = Objects.requireNonNullElse(hosts, HostOptions.DEFAULT);
    fastPath = Objects.requireNonNullElse(fastPath, false);
    limits = Objects.requireNonNullElse(limits, FileLimits.NONE);
    key = key == null ? null : key.toAbsolutePath();
  }

  public LaunchOptions(
      PortKind port, long seed, boolean record, @Nullable Path key, LogOptions log) {
    this(
        port,
        seed,
        record,
        key,
        log.segmentBytes(),
        log.capacityBytes(),
        null,
        HostOptions.DEFAULT,
        true,
        null,
        FileLimits.NONE);
  }

  public LaunchOptions(PortKind port, long seed, boolean record) {
    this(port, seed, record, null, LogOptions.DEFAULT);
  }

  public LaunchOptions withServer(@Nullable String command) {
    return new LaunchOptions(
        port,
        seed,
        record,
        key,
        segmentBytes,
        capacityBytes,
        command,
        hosts,
        fastPath,
        listen,
        limits);
  }

  public LaunchOptions withHosts(HostOptions other) {
    return new LaunchOptions(
        port,
        seed,
        record,
        key,
        segmentBytes,
        capacityBytes,
        server,
        other,
        fastPath,
        listen,
        limits);
  }

  public LaunchOptions withFastPath(boolean isWanted) {
    return new LaunchOptions(
        port,
        seed,
        record,
        key,
        segmentBytes,
        capacityBytes,
        server,
        hosts,
        isWanted,
        listen,
        limits);
  }

  public LaunchOptions withListen(@Nullable ListenAddress address) {
    return new LaunchOptions(
        port,
        seed,
        record,
        key,
        segmentBytes,
        capacityBytes,
        server,
        hosts,
        fastPath,
        address,
        limits);
  }

  public LaunchOptions withLimits(FileLimits other) {
    return new LaunchOptions(
        port,
        seed,
        record,
        key,
        segmentBytes,
        capacityBytes,
        server,
        hosts,
        fastPath,
        listen,
        other);
  }

  /** True unless the service hosts run a program of the user's. */
  public boolean hasBuiltInServers() {
    return server == null && !hosts.ownServers();
  }

  public LogOptions log() {
    return new LogOptions(segmentBytes, capacityBytes);
  }

  public static LaunchOptions parse(String json) {
    return JsonRecords.of(LaunchOptions.class, JsonText.object(json));
  }

  /** Written once all processes are up, so the file marks a complete fabric. */
  public void write(Path runDirectory) {
    try {
      JsonText.write(RunFile.LAUNCH_OPTIONS.in(runDirectory), this);
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + runDirectory + ": " + e.getMessage(), e);
    }
  }

  /** Reads the options of a running fabric; throws if it never came up. */
  public static LaunchOptions of(Deployment live) {
    return of(live.runDirectory(), live.fabric().name());
  }

  /** As {@link #of(Deployment)}, also for a machine's part that is not built now. */
  public static LaunchOptions of(Path runDirectory, String fabricName) {
    try {
      return JsonRecords.of(
          LaunchOptions.class, JsonText.read(RunFile.LAUNCH_OPTIONS.in(runDirectory)));
    } catch (IOException | IllegalArgumentException | ArithmeticException e) {
      throw new TopologyException(
          fabricName + " has not finished its start; wait, or run `quorate live down`", e);
    }
  }
}
