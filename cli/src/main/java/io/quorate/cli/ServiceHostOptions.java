package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.unit.SizeUnits;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.process.StartOptions;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.OwnFiles;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how switches treat service hosts, for live and attached fabrics. */
final class ServiceHostOptions {

  static final List<String> NAMES =
      List.of(
          "--request-id",
          "--host-log",
          "--save",
          "--load",
          "--may-differ",
          "--deterministic",
          "--tcp",
          "--no-skip",
          "--step-timeout");

  private static final long LOG_BYTES_MAX = 1L << 40;
  private static final long STEP_TIMEOUT_MIN_NS = 1_000_000_000;

  @Option(
      names = "--request-id",
      paramLabel = "memcached|dns|OFFSET:LENGTH",
      description =
          "Where a request has its id, so that a retry runs once and gets the first reply again."
              + " Default: none, unless the workload implies one.")
  private @Nullable String requestId;

  @Option(
      names = "--host-log",
      paramLabel = "SIZE",
      description =
          "Size of each member's log of packets, from which service hosts catch up. Default:"
              + " 256MiB, or what fits. On a disk, a log grows beyond its size rather than lose data.")
  private @Nullable String logSize;

  @Option(
      names = "--save",
      paramLabel = "COMMAND",
      description =
          "Shell command that writes a server's state to $STATE_FILE, for histories longer than the"
              + " log (docs/run/services.md). Default: none.")
  private @Nullable String save;

  @Option(
      names = "--load",
      paramLabel = "COMMAND",
      description =
          "Shell command that gives an empty server the state in $STATE_FILE. Default: none.")
  private @Nullable String load;

  @Option(
      names = "--may-differ",
      paramLabel = "REGEX",
      description =
          "Regular expression for the requests whose replies may differ between hosts, such"
              + " as 'stats'. It is searched for in the first 512 bytes of a request. No host is"
              + " blamed for such a reply. Default: none.")
  private @Nullable String mayDiffer;

  @Option(
      names = "--deterministic",
      description =
          "Give the servers their clock and their random numbers from the log, and run their"
              + " threads one at a time (docs/run/deterministic.md). Default: for every --server,"
              + " and for servers that `preload` has started.")
  private boolean deterministic;

  @Option(
      names = "--tcp",
      description =
          "Serve TCP too, on the same address and port. Implies --deterministic"
              + " (docs/run/tcp.md).")
  private boolean tcp;

  @Option(
      names = "--no-skip",
      description =
          "Do not skip a request that makes all servers crash or hang. Halt instead, and"
              + " wait for `live skip` (docs/run/operate.md).")
  private boolean neverSkips;

  @Option(
      names = "--step-timeout",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "In deterministic mode, a server that computes for longer than this without a"
              + " pause counts as hung. Default: 60s.")
  private long stepTimeoutNs = Upkeep.DEFAULT.stepTimeoutNs();

  /** For a fabric whose files are in memory. */
  HostOptions read(boolean ownServers) {
    return read(ownServers, false);
  }

  HostOptions read(boolean ownServers, boolean isOnDisk) {
    if ((save == null) != (load == null)) {
      throw BadFile.whole(
          save == null ? "--load" : "--save",
          "needs " + (save == null ? "--save" : "--load"),
          "give both commands, or none");
    }
    return new HostOptions(
        requestId == null ? null : requestId(requestId),
        logSize == null ? HostSetup.LOG_BYTES_DEFAULT : logBytes(logSize),
        save,
        load,
        ownServers,
        mayDiffer == null ? null : pattern(mayDiffer),
        deterministic || tcp,
        tcp,
        upkeep(isOnDisk),
        null,
        null,
        StartOptions.DEFAULT,
        OwnFiles.UNKNOWN);
  }

  private Upkeep upkeep(boolean isOnDisk) {
    if (stepTimeoutNs < STEP_TIMEOUT_MIN_NS) {
      throw BadFile.whole("--step-timeout", "is too short", "write at least 1s");
    }
    Upkeep.Storage disk = logSize == null ? Upkeep.Storage.DISK : Upkeep.Storage.LIMITED_DISK;
    return new Upkeep(isOnDisk ? disk : Upkeep.Storage.MEMORY, !neverSkips, stepTimeoutNs);
  }

  static String pattern(String text) {
    try {
      return HostOptions.pattern(text).pattern();
    } catch (PatternSyntaxException e) {
      throw BadFile.whole(
          "--may-differ " + text,
          "is not a regular expression: " + e.getDescription(),
          "write one as for java.util.regex, with \\xNN for a byte");
    }
  }

  private static String requestId(String text) {
    try {
      return RequestId.parse(text).toString();
    } catch (IllegalArgumentException e) {
      throw BadFile.whole("--request-id " + text, "is not valid", String.valueOf(e.getMessage()));
    }
  }

  private static long logBytes(String text) {
    String remedy =
        "write a size from %s to %s"
            .formatted(SizeUnits.format(HostSetup.LOG_BYTES_MIN), SizeUnits.format(LOG_BYTES_MAX));
    long bytes;
    try {
      bytes = SizeUnits.bytes(text);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw BadFile.whole("--host-log " + text, "is not a size", remedy);
    }
    if (bytes < HostSetup.LOG_BYTES_MIN || bytes > LOG_BYTES_MAX) {
      throw BadFile.whole("--host-log " + text, "is out of range", remedy);
    }
    return bytes;
  }
}
