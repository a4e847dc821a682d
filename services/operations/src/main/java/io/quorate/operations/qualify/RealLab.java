package io.quorate.operations.qualify;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.unit.TimeUnits;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.process.StartOptions;
import io.quorate.hosts.qualify.Lab;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.qualify.Qualification;
import io.quorate.hosts.qualify.Recording;
import io.quorate.hosts.qualify.Verdict;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the two labs share: the time, the files and the processes of a qualification. One thread
 * uses a lab, and any may close it. What the machine lacks is a {@link TopologyException}.
 */
public abstract sealed class RealLab implements Lab, AutoCloseable
    permits NamespaceLab, LoopbackLab {

  static final int SERVICE = Ipv4Address.parse("10.0.0.100");
  static final int CLIENT = Ipv4Address.parse("10.0.0.1");
  static final int HOSTS = Ipv4Address.parse("10.0.0.10");
  static final long MS = 1_000_000;

  /** The mode 1777. */
  private static final int LIKE_TMP = 0b1_111_111_111;

  /** How long a client's run goes on after the client. */
  private static final long LINGER_NS = 200 * MS;

  /**
   * What {@code quorate qualify} tests: a server command, a client command, and the options with
   * which the server is meant to be replicated.
   *
   * @param budgetNs the time limit of the whole test; one run of the client may take a third of it,
   *     and one start of the server a quarter
   * @param startNsMin the least time allowed for a server's start, however small the budget
   */
  public record Subject(
      String server,
      String client,
      int port,
      boolean isTcp,
      boolean isDeterministic,
      @Nullable Pattern mayDiffer,
      long budgetNs,
      StartOptions start,
      long startNsMin) {}

  final Subject subject;
  private final long originNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
  private final long originTicksNs = System.nanoTime();
  private final List<Box> boxes = new ArrayList<>();
  private @Nullable Path directory;
  private boolean isClosed;

  RealLab(Subject subject) {
    this.subject = subject;
  }

  public static RealLab of(Subject subject) {
    if (!Enclosure.isInside() && !subject.isDeterministic()) {
      throw new OperationFailure(
          "comparing plain copies needs iproute2, and namespaces, which this machine may allow only to"
              + " root; without --no-deterministic, qualify needs neither");
    }
    return Enclosure.isInside() && !subject.isTcp()
        ? new NamespaceLab(subject)
        : new LoopbackLab(subject, Enclosure.isInside());
  }

  /** {@code recordings} gets the client's first run, unless that has sent nothing. */
  public Verdict qualify(@Nullable Consumer<Recording> recordings) {
    Qualification qualification =
        new Qualification(this, subject.port(), subject.mayDiffer(), subject.budgetNs() / 20);
    qualification.recordTo(recordings);
    // Fail early if the C library that Quorate preloads into servers is unavailable. The command
    // "qualify" needs that library even without deterministic mode.
    var _ = PreloadedLibrary.find();
    prepare();
    return subject.isDeterministic() ? qualification.underLibrary() : qualification.plain();
  }

  /** Throws if the lab cannot work on this machine. */
  void prepare() {}

  @Override
  public long nowNs() {
    return originNs + (System.nanoTime() - originTicksNs);
  }

  @Override
  public void waitUntil(long timeNs) {
    Wait.sleep(Math.max(0, (timeNs - nowNs()) / MS));
  }

  long startLimitNs() {
    return Math.max(subject.budgetNs() / 4, subject.startNsMin());
  }

  void requireTime() {
    if (nowNs() - originNs > subject.budgetNs()) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED,
          "the time of %s is over; let the client do less, or raise --budget"
              .formatted(TimeUnits.format(subject.budgetNs())));
    }
  }

  Map<String, String> clientVariables(int service) {
    return Map.of(
        "SERVICE_ADDRESS",
        Ipv4Address.format(service),
        "SERVICE_PORT",
        Integer.toString(subject.port()));
  }

  /** Also empties the host's folder. */
  Map<String, String> serverVariables(String host, int address, int service) {
    Map<String, String> variables = new HashMap<>(clientVariables(service));
    variables.put("HOST_NAME", host);
    variables.put("HOST_ADDRESS", Ipv4Address.format(address));
    variables.put("SERVER_DIR", emptyFolder(host + ".files").toString());
    return variables;
  }

  /** Runs the client, and repeats {@code turn} meanwhile. Returns null if the client succeeds. */
  @Nullable String failureOf(Box client, Runnable turn) {
    client.run();
    long limitNs = subject.budgetNs() / 3;
    Integer code = null;
    for (long endNs = nowNs() + limitNs; nowNs() < endNs; ) {
      turn.run();
      if (code == null && (code = client.exitCode()) != null) {
        endNs = nowNs() + LINGER_NS;
      }
    }
    String failure =
        code == null
            ? "did not end within "
                + TimeUnits.format(limitNs - limitNs % MS)
                + ", a third of --budget"
            : "exited with " + code;
    return code != null && code == 0 ? null : failure + ": " + client.lastWords();
  }

  synchronized Box open(Box.Job job, String role) {
    boxes.add(new Box(job, directory().resolve(role + ".log")));
    return boxes.getLast();
  }

  synchronized void end(Box box) {
    box.close();
    boxes.remove(box);
  }

  /** Servers that give up root's rights must still reach their folders in it. */
  synchronized Path directory() {
    if (isClosed) {
      throw new OperationFailure("interrupted");
    }
    try {
      if (directory == null) {
        directory = Files.createTempDirectory("quorate-qualify-").toRealPath();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
      }
      return directory;
    } catch (IOException e) {
      throw new OperationFailure("cannot make a temporary folder: " + e.getMessage(), e);
    }
  }

  private synchronized Path emptyFolder(String name) {
    Path folder = directory().resolve(name);
    try {
      if (Files.exists(folder)) {
        FileTrees.delete(folder);
      }
      return Files.setAttribute(Files.createDirectory(folder), "unix:mode", LIKE_TMP);
    } catch (IOException e) {
      throw new OperationFailure("cannot empty " + folder + ": " + e.getMessage(), e);
    }
  }

  /** Ends all processes, and removes all files. */
  @Override
  public synchronized void close() {
    isClosed = true;
    boxes.forEach(Box::close);
    boxes.clear();
    try {
      if (directory != null && Files.exists(directory)) {
        FileTrees.delete(directory);
      }
    } catch (IOException e) {
      throw new OperationFailure("cannot remove " + directory + ": " + e.getMessage(), e);
    }
  }
}
