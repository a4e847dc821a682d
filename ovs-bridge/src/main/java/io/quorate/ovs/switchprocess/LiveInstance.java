package io.quorate.ovs.switchprocess;

import io.quorate.base.program.LogDisk;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.node.log.WriteAheadLog;
import io.quorate.ovs.limits.FileLimits;
import io.quorate.ovs.record.Input;
import io.quorate.ovs.record.InputHeader;
import io.quorate.ovs.record.InputLogWriter;
import io.quorate.ovs.record.RecordedDisk;
import io.quorate.ovs.record.RecordingFolder;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.wire.EtherType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One service on one live switch: an {@link InstanceMachine} with its log. Every input is recorded
 * before it is applied. For the loop's thread only.
 */
final class LiveInstance implements InstanceMachine.Recorder, AutoCloseable {

  /** {@code incarnation} counts starts from 1; {@code recording} is null to record nothing. */
  record Config(
      InstanceMachine.Position position,
      String fabricText,
      long seed,
      int incarnation,
      Log log,
      MappedRegisters registers,
      Hosts hosts,
      @Nullable Path recording,
      FileLimits limits,
      Consumer<String> logger) {}

  /** What the instance needs for its service hosts. */
  record Hosts(HostSetup setup, boolean areBuiltIn, LiveKeeper keeper, HostNotebook notebook) {}

  /** A member's open log, or the reason why it was rejected. */
  record Log(@Nullable WriteAheadLog open, String refusal) {

    /** For non-members and volatile members. */
    static final Log NONE = new Log(null, "");

    static Log of(WriteAheadLog log) {
      return new Log(log, "");
    }

    static Log refused(String why) {
      return new Log(null, why);
    }

    /** The stand-in for a rejected log; null otherwise. */
    @Nullable LogDisk refusedDisk() {
      return refusal.isEmpty() ? null : new UnreadableLog();
    }
  }

  private static final long WALL_ERROR_NS = 1_000_000;

  private final Config config;
  private final InstanceMachine machine;
  private final @Nullable InputLogWriter recorder;
  private final List<byte[]> replies = new ArrayList<>();
  private String refusal = "";

  private boolean closed;
  private boolean isShortened;
  private long wallOffsetNs;

  /** The problem that was logged last, if any. */
  private @Nullable String trouble;

  LiveInstance(Config config, InstanceOutput output) {
    this.config = config;
    Path file = config.recording();
    this.recorder =
        file == null
            ? null
            : InputLogWriter.open(
                file,
                header(config),
                InputLogWriter.Options.DEFAULT.leaving(config.limits().stopBelowBytes()),
                this::digest,
                why -> {
                  RecordingFolder.markCut(file);
                  config.logger().accept(why);
                });
    long[] left = config.registers().toArray();
    WriteAheadLog log = config.log().open();
    long startNs = System.nanoTime();
    this.machine =
        new InstanceMachine(
            config.position(),
            startNs,
            config.seed(),
            config.incarnation(),
            log == null
                ? config.log().refusedDisk()
                : recorder == null ? log : new RecordedDisk(log, recorder, System::nanoTime),
            config.hosts().setup(),
            config.hosts().areBuiltIn(),
            config.registers(),
            output,
            this);
    this.refusal = refusal();
    if (!refusal.isEmpty()) {
      refuse();
      return;
    }
    record(
        new Input.Started(
            startNs,
            config.incarnation(),
            config.seed(),
            log == null ? 0 : log.salt(),
            log == null ? 0 : log.start(),
            log == null ? new byte[0] : log.read(),
            left));
  }

  /** Why the member is not started; empty if it is. */
  private String refusal() {
    return config.log().refusal().isEmpty() ? logic().damage() : config.log().refusal();
  }

  /** A member that does not start leaves no recording. */
  private void refuse() {
    config
        .logger()
        .accept(
            "node "
                + machine.node()
                + " cannot start: "
                + refusal
                + "; replace the member as you would a lost one");
    Path file = config.recording();
    if (recorder != null && file != null) {
      recorder.close();
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        config.logger().accept("cannot delete " + file + ": " + e.getMessage());
      }
    }
  }

  private static InputHeader header(Config of) {
    InstanceMachine.Position position = of.position();
    return new InputHeader(
        InputHeader.digestOf(of.fabricText()),
        position.switchName(),
        position.node(),
        position.serviceIndex(),
        of.hosts().setup().deterministic() != null);
  }

  private long digest() {
    return machine.digest();
  }

  private void record(Input input) {
    if (recorder != null && refusal.isEmpty()) {
      recorder.append(input);
    }
  }

  @Override
  public void stepped(Event event) {
    record(new Input.Stepped(now(), event));
  }

  @Override
  public void relayed(byte[] frame) {
    // Recorded after the step, because a digest may be taken before any record.
    if (recorder != null && Ethernet.type(frame) == EtherType.REPLY.code()) {
      replies.add(frame.clone());
    }
  }

  /** Reads the clock, and tells the machine. */
  private long now() {
    long nowNs = System.nanoTime();
    machine.advanceTo(nowNs);
    return nowNs;
  }

  /** Its inputs are recorded. */
  SwitchInstance logic() {
    return machine.instance();
  }

  InstanceMachine machine() {
    return machine;
  }

  InstanceMachine.Position position() {
    return config.position();
  }

  /** Inputs that were not recorded because the recording has ended early. */
  long unrecorded() {
    return recorder == null ? 0 : recorder.lost();
  }

  /** Null if the member is volatile or its log was rejected. */
  @Nullable WriteAheadLog log() {
    return config.log().open();
  }

  /** Why the member's log was rejected; empty if it was not. */
  String refused() {
    return refusal;
  }

  @Override
  public void arrived(int program, Frame frame) {
    long nowNs = now();
    if (program == Programs.INGRESS || program == Programs.STREAM || program == Programs.GATHER) {
      followWallClock(nowNs);
    }
    if (program != Programs.ON_REPLY) {
      record(new Input.Arrived(nowNs, program, frame.bytes()));
    }
  }

  /** The wall clock is an input only when it has moved against the monotonic one. */
  private void followWallClock(long nowNs) {
    HostSetup.Deterministic sources = config.hosts().setup().deterministic();
    long offsetNs = sources == null ? 0 : sources.stampNs(nowNs) - nowNs;
    if (Math.abs(offsetNs - wallOffsetNs) > WALL_ERROR_NS) {
      wallOffsetNs = offsetNs;
      record(new Input.WallClock(nowNs, offsetNs));
      machine.setWallClock(offsetNs);
    }
  }

  @Override
  public void syncStarted() {
    record(new Input.SyncStarted(now()));
  }

  /** Records the frames that the host side has sent in this turn. */
  void recordReplies() {
    for (byte[] frame : replies) {
      record(new Input.Relayed(machine.nowNs(), frame));
    }
    replies.clear();
  }

  @Override
  public void noted(HostEvent event) {
    config.hosts().notebook().note(event);
  }

  HostNotes notes() {
    return config.hosts().notebook().notes(counts());
  }

  /** Writes the notes if that is due. */
  void keepNotes(long nowNs) {
    if (config.hosts().notebook().isDue(nowNs)) {
      config.hosts().notebook().write(counts());
    }
  }

  /**
   * Keeps the Paxos log within its room. The replay of a recording would keep a whole window of
   * values, so the recording ends first.
   */
  void limitLog() {
    WriteAheadLog log = log();
    if (!isShortened && log != null && config.limits().mustShorten(log.end() - log.start())) {
      isShortened = true;
      if (recorder != null) {
        recorder.end("the Paxos log has no room for a whole window");
      }
    }
    Replica replica = machine.replica();
    if (isShortened && replica != null) {
      replica.limitKeptValues(config.limits().keptValueBytes());
    }
  }

  private Map<String, Long> counts() {
    return logic().counters().nonZero().entrySet().stream()
        .filter(each -> HostNotes.isKept(each.getKey()))
        .collect(Collectors.toMap(each -> each.getKey().meaning(), Map.Entry::getValue));
  }

  /** True if the member has stopped on a full disk. */
  boolean isFull() {
    return logic().isFull();
  }

  /** Logs a problem that needs an operator, once. */
  void logTrouble() {
    Replica replica = machine.replica();
    String now = replica == null ? null : replica.trouble();
    if (now != null && !now.equals(trouble)) {
      config.logger().accept("node " + machine.node() + " needs help: " + now);
    }
    trouble = now;
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    record(new Input.Stopped(System.nanoTime()));
    logic().stop();
    config.hosts().keeper().close();
    config.hosts().notebook().write(counts());
    if (recorder != null && refusal.isEmpty()) {
      recorder.close();
    }
    WriteAheadLog log = log();
    if (log != null) {
      log.close();
    }
  }
}
