package io.quorate.ovs.qualify;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.unit.TimeUnits;
import io.quorate.fabric.hosts.StepReport.Datagram;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.qualify.Conditions;
import io.quorate.fabric.qualify.Copy;
import io.quorate.fabric.qualify.Lab;
import io.quorate.fabric.qualify.LabFailure;
import io.quorate.fabric.qualify.Qualification;
import io.quorate.fabric.qualify.Verdict;
import io.quorate.ovs.server.ClockLibrary;
import io.quorate.ovs.server.KeptFileSearch;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's server and client in namespaces that have no names, and end with this process. One
 * thread uses it, and any may close it. What the machine lacks is a {@link TopologyException}.
 */
public final class NamespaceLab implements Lab, AutoCloseable {

  static final int SERVICE = Ipv4Address.parse("10.0.0.100");
  private static final int CLIENT = Ipv4Address.parse("10.0.0.1");
  private static final int HOSTS = Ipv4Address.parse("10.0.0.10");
  private static final int CLIENT_MACHINE = 0xc1;
  private static final int DISCARD_PORT = 9;

  /** The mode 1777. */
  private static final int LIKE_TMP = 0b1_111_111_111;

  private static final long MS = 1_000_000;

  /** How often a client's run looks at the server, and how long it goes on after the client. */
  private static final long LOOK_NS = MS / 4;

  private static final long LINGER_NS = 200 * MS;

  /**
   * What to qualify.
   *
   * @param budgetNs the real time for all; a run of the client has a third, a start a quarter
   */
  public record Subject(String server, String client, int port, long budgetNs) {}

  private final Subject subject;
  private final long originNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
  private final long originTicksNs = System.nanoTime();
  private final List<Box> boxes = new ArrayList<>();
  private final KeptFileSearch keptFiles = new KeptFileSearch();
  private @Nullable Path directory;
  private @Nullable Box hub;
  private boolean isClosed;
  private int cables;

  public NamespaceLab(Subject subject) {
    this.subject = subject;
  }

  public Verdict qualify(boolean deterministic, @Nullable Pattern mayDiffer) {
    Qualification qualification =
        new Qualification(this, subject.port(), mayDiffer, subject.budgetNs() / 20);
    var _ = ClockLibrary.find(); // Both ways need it.
    // The root of a user namespace can leave a network that is not its own, but not come back.
    if (new Shell(directory()).attemptIn(Path.of("/proc/self/ns/net"), "", "true").exit() != 0) {
      throw new TopologyException("cannot enter network namespaces; run it as root");
    }
    return deterministic ? qualification.underLibrary() : qualification.plain();
  }

  @Override
  public long nowNs() {
    return originNs + (System.nanoTime() - originTicksNs);
  }

  @Override
  public void waitUntil(long timeNs) {
    Wait.sleep(Math.max(0, (timeNs - nowNs()) / MS));
  }

  long startLimitNs() {
    return subject.budgetNs() / 4;
  }

  KeptFileSearch keptFiles() {
    return keptFiles;
  }

  void requireTime() {
    if (nowNs() - originNs > subject.budgetNs()) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED,
          "the time of %s is over; let the client do less, or raise --budget"
              .formatted(TimeUnits.format(subject.budgetNs())));
    }
  }

  @Override
  public Copy start(Conditions conditions) {
    String name = "h" + conditions.name();
    int address = HOSTS + conditions.address();
    String folder = emptyFolder(name + ".files").toString();
    Box box =
        open(
            new Box.Job(
                subject.server(),
                Map.of(
                    "HOST_NAME",
                    name,
                    "HOST_ADDRESS",
                    Ipv4Address.format(address),
                    "SERVICE_ADDRESS",
                    Ipv4Address.format(SERVICE),
                    "SERVICE_PORT",
                    Integer.toString(subject.port()),
                    "SERVER_DIR",
                    folder),
                conditions.underLibrary() ? ClockLibrary.find().toString() : "",
                conditions.machine(),
                conditions.readOnly() ? folder : ""),
            "server");
    ServerBox host = new ServerBox(this, box, plug(box, address, conditions.machine()), address);
    try {
      // No two hosts have counted the same packets.
      for (int i = 0; i < conditions.machine(); i++) {
        host.cable().send(SERVICE, DISCARD_PORT, address, DISCARD_PORT, new byte[0]);
      }
      keptFiles.between();
      box.run();
      return conditions.underLibrary()
          ? new SteppedCopy(host, conditions, subject.port())
          : new PlainCopy(host, conditions, subject.port());
    } catch (LabFailure failure) {
      host.close();
      throw failure;
    }
  }

  @Override
  public ClientRun runClient(Copy copy) {
    Map<String, String> variables =
        Map.of(
            "SERVICE_ADDRESS", Ipv4Address.format(SERVICE),
            "SERVICE_PORT", Integer.toString(subject.port()));
    Box box = open(new Box.Job(subject.client(), variables, "", 0, ""), "client");
    try (Cable cable = plug(box, CLIENT, CLIENT_MACHINE)) {
      box.run();
      long limitNs = subject.budgetNs() / 3;
      long endNs = nowNs() + limitNs;
      Integer code = null;
      for (int passed = 0; nowNs() < endNs; ) {
        passed += relay(cable, copy, passed);
        if (code == null && (code = box.exitCode()) != null) {
          endNs = nowNs() + LINGER_NS;
        }
      }
      copy.take(nowNs(), null);
      String failure =
          code == null
              ? "did not end within "
                  + TimeUnits.format(limitNs - limitNs % MS)
                  + ", a third of --budget"
              : "exited with " + code;
      boolean succeeded = code != null && code == 0;
      return new ClientRun(succeeded ? null : failure + ": " + box.lastWords(), cable.refused());
    } finally {
      end(box);
    }
  }

  /** One turn; returns how many datagrams it has passed to the client, after the earlier ones. */
  private int relay(Cable client, Copy copy, int earlier) {
    for (Cable.Sent each : client.receive(LOOK_NS)) {
      Datagram sent = each.datagram();
      if (sent.address() == SERVICE) {
        copy.take(
            nowNs(),
            new Datagram(
                each.source(), sent.sourcePort(), sent.port(), sent.tos(), sent.payload()));
      }
    }
    if (copy.nextNs() <= nowNs()) {
      copy.take(nowNs(), null);
    }
    List<Datagram> replies = copy.transcript().sentAfter(earlier);
    replies.forEach(
        each ->
            client.send(SERVICE, each.sourcePort(), each.address(), each.port(), each.payload()));
    return replies.size();
  }

  private Cable plug(Box box, int address, int machine) {
    if (hub == null) {
      hub = open(new Box.Job("", Map.of(), "", 0, ""), "hub");
    }
    return new Cable(new Shell(directory()), hub, "cable" + ++cables, box, address, machine);
  }

  private synchronized Box open(Box.Job job, String role) {
    boxes.add(new Box(job, directory().resolve(role + ".log")));
    return boxes.getLast();
  }

  synchronized void end(Box box) {
    box.close();
    boxes.remove(box);
  }

  /** Servers that give up root's rights must still reach their folders in it. */
  private synchronized Path directory() {
    if (isClosed) {
      throw new TopologyException("interrupted");
    }
    try {
      if (directory == null) {
        directory = Files.createTempDirectory("quorate-qualify-").toRealPath();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
      }
      return directory;
    } catch (IOException e) {
      throw new TopologyException("cannot make a temporary folder: " + e.getMessage(), e);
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
      throw new TopologyException("cannot empty " + folder + ": " + e.getMessage(), e);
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
      throw new TopologyException("cannot remove " + directory + ": " + e.getMessage(), e);
    }
  }
}
