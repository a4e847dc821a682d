package io.quorate.ovs.replay;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.ovs.record.Input;
import io.quorate.ovs.record.InputHeader;
import io.quorate.ovs.record.InputLogReader;
import io.quorate.ovs.record.ReplayedDisk;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.InstanceOutput;
import io.quorate.ovs.switchprocess.MappedRegisters;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replays the recorded inputs of one instance and compares the digests of its effects. */
final class InstanceReplay implements AutoCloseable {

  private final InputLogReader reader;
  private final InstanceMachine.Position position;
  private final GroupObservers.Incarnation life;
  private final ReplayTrace.Instance trace;
  private final ReplayedDisk disk = new ReplayedDisk();
  private final String name;
  private @Nullable InstanceMachine machine;
  private @Nullable Input next;
  private long inputs;
  private long digests;
  private @Nullable String difference;
  private boolean ended;
  private long offsetNs;
  private @Nullable InstanceReplay earlierLife;

  /**
   * Opens a recording. The recordings of one node must be opened oldest first.
   *
   * @throws BadFile if it is damaged or belongs to another fabric
   */
  InstanceReplay(
      Path log, Fabric fabric, String fabricText, List<GroupObservers> groups, ReplayTrace events) {
    this.reader = InputLogReader.open(log);
    this.name = String.valueOf(log.getFileName());
    InputHeader header = reader.header();
    if (!header.fabric().equals(InputHeader.digestOf(fabricText))) {
      reader.close();
      throw BadFile.whole(
          log.toString(), "belongs to another fabric file", "keep a run's files together");
    }
    this.position =
        new InstanceMachine.Position(fabric, header.serviceIndex(), header.switchName());
    boolean fits =
        header.serviceIndex() < fabric.services().size()
            && fabric.switches().stream().anyMatch(each -> each.name().equals(header.switchName()))
            && position.node() == header.node();
    if (!fits) {
      reader.close();
      throw BadFile.whole(
          log.toString(),
          "names a switch or service that the fabric does not have",
          "keep a run's files together");
    }
    this.life = groups.get(header.serviceIndex()).life(header.node());
    this.trace = events.of(position);
    this.next = reader.next();
  }

  /** Puts it on the run's clock, and after its earlier lives whatever their clocks say. */
  void place(long clockOffsetNs, List<InstanceReplay> older) {
    offsetNs = clockOffsetNs;
    earlierLife =
        older.reversed().stream()
            .filter(each -> each.reader.header().equals(reader.header()))
            .findFirst()
            .orElse(null);
  }

  /** The time of the next input; {@link Long#MAX_VALUE} if there is none, or none yet. */
  long nextNs() {
    while (earlierLife != null && earlierLife.isOver()) {
      earlierLife = earlierLife.earlierLife;
    }
    return next == null || difference != null || earlierLife != null
        ? Long.MAX_VALUE
        : next.timeNs() + offsetNs;
  }

  private boolean isOver() {
    return next == null || difference != null;
  }

  void step() {
    Input input = next;
    if (input == null) {
      throw new IllegalStateException(name + " is at its end");
    }
    reader.refusals().forEach(disk::refuse);
    try {
      if (reader.isOfPresentPrograms()) {
        execute(input);
      } else {
        show(input);
      }
      inputs += input instanceof Input.Digest || input instanceof Input.Ended ? 0 : 1;
    } catch (IllegalStateException elsewhere) {
      difference = "after " + inputs + " inputs: " + elsewhere.getMessage();
    }
    next = reader.next();
  }

  private void execute(Input input) {
    if (machine != null) {
      machine.advanceTo(input.timeNs());
    }
    switch (input) {
      case Input.Started started -> start(started);
      case Input.Digest digest -> compare(digest);
      case Input.Ended end -> {
        ended = true;
        if (end.lost() > 0) {
          difference = "the recording ended " + end.lost() + " inputs before the run did";
        }
      }
      case Input.Refused refused -> throw new AssertionError("the reader keeps them: " + refused);
      case Input.Arrived arrived -> arrive(arrived);
      case Input.Relayed relayed -> trace.emitted(relayed.frame());
      case Input.WallClock clock -> running().setWallClock(clock.offsetNs());
      case Input.Stepped stepped -> running().instance().step(stepped.event());
      case Input.SyncStarted _ -> running().startSync();
      case Input.Synced synced -> disk.synced();
      case Input.Pumped pumped -> running().instance().pump();
      case Input.Stopped stopped -> running().instance().stop();
      case Input.Doubted doubted -> running().instance().hostSide().doubt();
    }
  }

  /** Other programs have made this recording, so today's would not give its digests. */
  private void show(Input input) {
    switch (input) {
      case Input.Arrived arrived -> trace.arrived(arrived.frame());
      case Input.Relayed relayed -> trace.emitted(relayed.frame());
      case Input.Ended _ -> ended = true;
      default -> {}
    }
  }

  private void arrive(Input.Arrived arrived) {
    if (arrived.program() == Programs.STAMPED) {
      trace.emitted(arrived.frame());
    } else if (arrived.program() != Programs.WAITING) {
      trace.arrived(arrived.frame());
    }
    Frame frame = new Frame(arrived.frame());
    Verdict verdict = running().instance().run(arrived.program(), frame);
    // The ingress wraps a client's packet in place instead of emitting a frame.
    if (arrived.program() == Programs.INGRESS && verdict != Verdict.STOP) {
      trace.emitted(frame.bytes());
    }
  }

  private InstanceMachine running() {
    if (machine == null) {
      throw new IllegalStateException("an input precedes the start record");
    }
    return machine;
  }

  private void start(Input.Started started) {
    if (machine != null) {
      throw new IllegalStateException("the log has a second start record");
    }
    disk.startWith(started);
    life.started(started.incarnation());
    machine =
        new InstanceMachine(
            position,
            started.timeNs(),
            started.seed(),
            started.incarnation(),
            position.isDurable() ? disk : null,
            null,
            false,
            MappedRegisters.copyOf(started.registers()),
            new ReplayOutput(),
            InstanceMachine.Recorder.NONE);
    machine.instance().syncOnRequest();
  }

  private void compare(Input.Digest recorded) {
    digests++;
    long own = running().digest();
    if (own != recorded.digest()) {
      difference =
          "after "
              + recorded.inputs()
              + " inputs the digest is "
              + Long.toHexString(own)
              + ", recorded was "
              + Long.toHexString(recorded.digest());
    }
  }

  ReplayReport report() {
    InstanceMachine now = machine;
    Replica replica = now == null ? null : now.replica();
    return new ReplayReport(
        name,
        inputs,
        digests,
        now == null ? 0 : now.digest(),
        now == null || position.node() == 0 ? -1 : now.instance().nextSlot(),
        replica == null ? 0 : replica.stateDigest(),
        difference,
        ended,
        reader.isOfPresentPrograms());
  }

  @Override
  public void close() {
    reader.close();
  }

  /** Sends nothing. */
  private final class ReplayOutput implements InstanceOutput {
    @Override
    public void emit(byte[] frame) {
      trace.emitted(frame);
    }

    @Override
    public void leaderChanged(int leader, Ballot ballot) {
      trace.leaderChanged(leader, ballot);
    }

    @Override
    public void failed(Throwable thrown) {
      life.failed(thrown);
    }

    @Override
    public void reconfigured(Effect.Reconfigured reconfigured) {
      trace.reconfigured(reconfigured);
    }

    @Override
    public boolean handOver(Host to, byte[] frame) {
      return true;
    }

    @Override
    public void delivered(Effect.Deliver delivery) {
      trace.delivered(delivery);
      life.delivered(delivery);
    }

    @Override
    public void installed(Effect.Installed installed) {
      trace.installed(installed);
      life.installed(installed);
    }
  }
}
