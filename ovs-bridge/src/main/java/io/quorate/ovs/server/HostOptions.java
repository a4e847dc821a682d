package io.quorate.ovs.server;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.client.RetryIds;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.process.StartOptions;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How the switches treat service hosts.
 *
 * @param requestId as {@link RequestId#parse} reads it; null if every datagram is a new request
 * @param logBytes the size of each member's packet log
 * @param save shell command that writes a server's state; null if {@code load} is
 * @param ownServers true if the user starts the servers
 * @param mayDiffer a regular expression for the requests whose replies may differ; null for none
 * @param deterministic see {@link #isDeterministic}; null in the files of earlier versions
 * @param tcp see {@link #hasStreams}; null in the files of earlier versions
 * @param criu the program that makes images of the servers; null for no images
 * @param files see {@code FirstFiles}; null for none
 */
public record HostOptions(
    @Nullable String requestId,
    long logBytes,
    @Nullable String save,
    @Nullable String load,
    boolean ownServers,
    @Nullable String mayDiffer,
    @Nullable Boolean deterministic,
    @Nullable Boolean tcp,
    Upkeep upkeep,
    @Nullable Path criu,
    @Nullable Path files,
    StartOptions start,
    OwnFiles ownFiles) {

  public HostOptions {
    // Older files lack these fields.
    upkeep = Objects.requireNonNullElse(upkeep, Upkeep.DEFAULT);
    start = Objects.requireNonNullElse(start, StartOptions.DEFAULT);
    ownFiles = Objects.requireNonNullElse(ownFiles, OwnFiles.UNKNOWN);
  }

  public HostOptions(
      @Nullable String requestId,
      long logBytes,
      @Nullable String save,
      @Nullable String load,
      boolean ownServers,
      @Nullable String mayDiffer,
      @Nullable Boolean deterministic,
      @Nullable Boolean tcp) {
    this(
        requestId,
        logBytes,
        save,
        load,
        ownServers,
        mayDiffer,
        deterministic,
        tcp,
        Upkeep.DEFAULT,
        null,
        null,
        StartOptions.DEFAULT,
        OwnFiles.UNKNOWN);
  }

  public static final HostOptions DEFAULT =
      new HostOptions(null, HostSetup.LOG_BYTES_DEFAULT, null, null, false, null, false, false);

  /** True if the servers run under the log's clock. */
  public boolean isDeterministic() {
    return Boolean.TRUE.equals(deterministic) || hasStreams();
  }

  /** True if clients may use TCP too. */
  public boolean hasStreams() {
    return Boolean.TRUE.equals(tcp);
  }

  /** True if the servers restart from their files when the log has become too long. */
  public boolean restartsByItself() {
    return ownFiles.holdData() && upkeep.isOnDisk() && !OwnFiles.NEVER.equals(ownFiles.restartAt());
  }

  public HostOptions withStreams() {
    return new HostOptions(
        requestId,
        logBytes,
        save,
        load,
        ownServers,
        mayDiffer,
        true,
        true,
        upkeep,
        criu,
        files,
        start,
        ownFiles);
  }

  public HostOptions underTheLogsClock() {
    return new HostOptions(
        requestId,
        logBytes,
        save,
        load,
        ownServers,
        mayDiffer,
        true,
        tcp,
        upkeep,
        criu,
        files,
        start,
        ownFiles);
  }

  public HostOptions with(
      @Nullable Path otherCriu,
      @Nullable Path otherFiles,
      StartOptions otherStart,
      OwnFiles otherOwnFiles) {
    return new HostOptions(
        requestId,
        logBytes,
        save,
        load,
        ownServers,
        mayDiffer,
        deterministic,
        tcp,
        upkeep,
        otherCriu,
        otherFiles,
        otherStart,
        otherOwnFiles);
  }

  public HostOptions on(Upkeep.Storage storage) {
    return new HostOptions(
        requestId,
        logBytes,
        save,
        load,
        ownServers,
        mayDiffer,
        deterministic,
        tcp,
        upkeep.on(storage),
        criu,
        files,
        start,
        ownFiles);
  }

  /** Reads a pattern for requests, which are bytes and have no lines. */
  public static Pattern pattern(String mayDiffer) {
    return Pattern.compile(mayDiffer, Pattern.DOTALL);
  }

  /** Adds what clients of this application imply: their request id, or TCP. */
  public HostOptions forClients(Application application) {
    HostOptions timed = OwnService.isTimed(application) ? underTheLogsClock() : this;
    return (application.hasStreams() ? withStreams() : timed).orRequestId(RetryIds.of(application));
  }

  /** Takes the request id of a workload's protocol, unless one is set. */
  public HostOptions orRequestId(@Nullable RequestId implied) {
    return requestId != null || implied == null
        ? this
        : new HostOptions(
            implied.toString(),
            logBytes,
            save,
            load,
            ownServers,
            mayDiffer,
            deterministic,
            tcp,
            upkeep,
            criu,
            files,
            start,
            ownFiles);
  }
}
