package io.quorate.bench.live;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.ProgramRevision;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.InstanceOutput;
import io.quorate.paxos.wire.EtherType;
import java.util.Objects;

/** The replica and state machine of a switch's member, on an end host. For one thread. */
final class HostMember {

  static final long WAIT_MAX_NS = 100_000_000;

  /** A longer wait was a pause. It must start no election, since clients know only one member. */
  private static final long PAUSED_NS = 5 * WAIT_MAX_NS;

  private final InstanceMachine machine;
  private long turnNs = System.nanoTime();

  /** Boots the member; its first frames leave with its first turn. */
  HostMember(InstanceMachine.Position position, HostPort port) {
    Registers registers =
        Registers.inMemory(Registers.Places.count(new Directory(position.fabric())));
    this.machine =
        new InstanceMachine(
            position,
            ProgramRevision.PRESENT,
            0,
            1,
            1,
            null,
            null,
            registers,
            output(port),
            InstanceMachine.Recorder.NONE);
    machine.instance().clock().start(System.nanoTime());
    machine.instance().boot();
  }

  void step(byte[] frame) {
    var _ = machine.instance().run(program(frame), new Frame(frame));
  }

  /** Delivers the ticks that are due, and returns the time of the next turn. */
  long turn() {
    SwitchInstance member = machine.instance();
    long nowNs = System.nanoTime();
    if (nowNs - turnNs > PAUSED_NS) {
      member.clock().discard(nowNs);
    }
    turnNs = nowNs;
    member.tick(nowNs);
    member.clock().expectQuiet(Objects.requireNonNull(member.replica()).quietTicks());
    return nowNs + Math.min(WAIT_MAX_NS, member.clock().dueInNs(nowNs));
  }

  /** The program that a switch's flows would run. */
  private static int program(byte[] frame) {
    int type = Ethernet.type(frame);
    if (type == EtherType.CLIENT.code()) {
      return Programs.ON_CLIENT;
    }
    if (type == EtherType.ACCEPT.code()) {
      return Programs.ON_ACCEPT;
    }
    return type == EtherType.LEARN.code() ? Programs.ON_LEARN : Programs.ON_CONTROL;
  }

  private static InstanceOutput output(HostPort port) {
    return new InstanceOutput() {
      @Override
      public void emit(byte[] frame) {
        port.send(frame);
      }

      @Override
      public boolean handOver(Host to, byte[] frame) {
        throw new AssertionError("a state machine has no service hosts");
      }
    };
  }
}
