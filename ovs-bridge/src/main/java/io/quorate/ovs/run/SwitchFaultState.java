package io.quorate.ovs.run;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.node.log.LogDamage;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.ProcessFaults;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks the active faults of one switch, and sets its bridge and process accordingly. */
final class SwitchFaultState {

  private final Deployment live;
  private final FabricProcesses processes;
  private final String name;
  private final Random random;
  private final SwitchFiles files;

  private final List<Fault> active = new ArrayList<>();

  private boolean bridge = true;

  /** The process restarts as soon as no fault prevents it. */
  private boolean killed;

  /** The process has received SIGSTOP. */
  private boolean still;

  SwitchFaultState(Deployment live, FabricProcesses processes, String name, Random random) {
    this.live = live;
    this.processes = processes;
    this.name = name;
    this.random = random;
    this.files = new SwitchFiles(live, name);
  }

  boolean hasBridge() {
    return bridge;
  }

  /** True if the process can answer requests. */
  private boolean isUp() {
    return !killed && active.stream().noneMatch(FaultEffect.STOPS_FORWARDING::isOf);
  }

  private <T extends Fault> Stream<T> active(Class<T> kind) {
    return active.stream().filter(kind::isInstance).map(kind::cast);
  }

  private boolean acts(Class<? extends Fault> kind) {
    return active(kind).findAny().isPresent();
  }

  /** A fault begins or ends; several of one kind are over when the last has ended. */
  void apply(Fault.OfSwitch fault, boolean on) {
    boolean first = on && !acts(fault.getClass());
    if (on && !fault.isInstant()) {
      active.add(fault);
    } else {
      active.remove(fault);
    }
    boolean last = !on && !acts(fault.getClass());
    switch (fault) {
      case Fault.Crash _ when on -> kill();
      case Fault.Pause _ -> {} // A signal does it, in settle().
      case Fault.Reboot _ when isUp() -> kill();
      case Fault.LogTorn _ when isUp() -> damage((serviceIndex, log) -> log.tear());
      case Fault.LogLost _ when first ->
          damage((serviceIndex, log) -> log.lose(files.keptLog(serviceIndex)));
      case Fault.LogLost _ when last -> {
        awaitRefusal();
        damage((serviceIndex, log) -> log.putBack(files.keptLog(serviceIndex)));
      }
      case Fault.DiskLost _ -> damage((serviceIndex, log) -> log.delete());
      case Fault.DiskSetBack _ when first ->
          damage((serviceIndex, log) -> log.keep(files.logImage(serviceIndex)));
      case Fault.DiskSetBack _ when last ->
          damage((serviceIndex, log) -> log.putBack(files.logImage(serviceIndex)));
      // These end, overlap their own kind, or find no process.
      case Fault.Crash _,
          Fault.Reboot _,
          Fault.LogTorn _,
          Fault.LogLost _,
          Fault.DiskSetBack _ -> {}
      case Fault.DiskFull _, Fault.SlowDisk _, Fault.ClockRate _, Fault.ControllerCut _ ->
          tellProcess();
      case Fault.ClockJump(String _, int ticks) -> tell(new SwitchRequest.ClockJump(ticks));
      case Fault.ControllerDelay _ -> {} // The controller's process plays it.
      case Fault.FlowWipe _, Fault.DiskForeign _ ->
          throw new IllegalArgumentException("no process can play " + fault.describe());
    }
  }

  /** On a busy machine the fault could otherwise end before the process has read its log. */
  private void awaitRefusal() {
    var _ =
        Wait.atMost(Duration.ofSeconds(30), () -> !isUp() || logs().length == 0 || refusesItsLog());
  }

  private boolean refusesItsLog() {
    ProcessStatus status = status();
    return status != null
        && status.instances().stream().anyMatch(each -> !each.refused().isEmpty());
  }

  private void damage(BiConsumer<Integer, LogDamage> action) {
    kill();
    for (int each : logs()) {
      Privileges.withTheirFiles(
          live, () -> action.accept(each, new LogDamage(files.log(each), random)));
    }
  }

  /** Indexes of the services for which this switch keeps a log. */
  private int[] logs() {
    return IntStream.range(0, live.fabric().services().size())
        .filter(serviceIndex ->
            new InstanceMachine.Position(live.fabric(), serviceIndex, name).isDurable())
        .toArray();
  }

  private void kill() {
    if (!killed) {
      processes.kill(name);
      killed = true;
      still = false;
    }
  }

  private static double clockRate(Fault fault) {
    return switch (fault) {
      case Fault.ClockRate(String _, double rate) -> rate;
      default -> 1;
    };
  }

  /** Publishes the combined effect of the active faults. */
  void tellProcess() {
    new ProcessFaults(
            acts(Fault.DiskFull.class),
            active(Fault.SlowDisk.class)
                .mapToLong(Fault.SlowDisk::times)
                .reduce(1, (a, b) -> a * b),
            active.stream().mapToDouble(SwitchFaultState::clockRate).reduce(1, (a, b) -> a * b),
            acts(Fault.ControllerCut.class))
        .write(files.faults());
    notice();
  }

  /** Makes the process reread its settings files. */
  void notice() {
    tell(new SwitchRequest.Notice());
  }

  /** Does nothing if the process cannot answer. */
  void tell(SwitchRequest request) {
    var _ = send(request, ControlSocket.Done.class);
  }

  @Nullable ProcessStatus status() {
    return send(new SwitchRequest.Status(), ProcessStatus.class);
  }

  /** Returns null if the process is down, stopped or still starting. */
  <A extends Record> @Nullable A send(SwitchRequest request, Class<A> answerType) {
    try {
      return isUp() ? processes.send(name, request, answerType) : null;
    } catch (TopologyException notYet) {
      return null;
    }
  }

  /** Brings bridge and process in line with the faults; {@code dataPlane} is whether OVS runs. */
  void settle(boolean dataPlane) {
    boolean crashed = active.stream().anyMatch(FaultEffect.DROPS_CARRIER::isOf);
    boolean paused = !crashed && active.stream().anyMatch(FaultEffect.STOPS_FORWARDING::isOf);
    // A bridge that is shared with others stays when its switch crashes.
    if (live instanceof LiveFabric own && dataPlane && bridge == crashed) {
      if (bridge) {
        own.deleteBridge(name);
      } else {
        own.createBridge(name);
      }
      bridge = !bridge;
    }
    if (killed && !crashed && !paused && bridge && dataPlane) {
      processes.startSwitch(name);
      killed = false;
    } else if (!killed && still != paused) {
      processes.signal(name, paused ? "STOP" : "CONT");
      still = !still;
      notice();
    }
  }
}
