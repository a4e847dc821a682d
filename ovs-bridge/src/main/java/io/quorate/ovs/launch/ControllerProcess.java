package io.quorate.ovs.launch;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.ovs.controller.SwitchStatus;
import io.quorate.ovs.launch.ControllerRequest.Impair;
import io.quorate.ovs.launch.ControllerRequest.Problems;
import io.quorate.ovs.launch.ControllerRequest.Reload;
import io.quorate.ovs.launch.ControllerRequest.Status;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts and commands the process that runs the switch apps of a live fabric. */
public final class ControllerProcess {
  public static final String NAME = "controller";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private final Deployment live;
  private final List<Fault.OfSwitch> faults = new ArrayList<>();

  public ControllerProcess(Deployment live) {
    this.live = live;
  }

  /** False if the pipeline has only the tables of Paxos, which switch processes maintain. */
  public static boolean isNeeded(Fabric fabric) {
    return fabric.apps().apps().stream()
        .anyMatch(app ->
            PipelineDesign.ofPaxos().apps().stream()
                .noneMatch(own -> own.kind().equals(app.kind())));
  }

  static Path socket(Path runDirectory) {
    return RunFile.CONTROLLER.in(runDirectory).resolve("control.sock");
  }

  private boolean isRunning() {
    return live.processes().stream().anyMatch(each -> each.name().equals(NAME));
  }

  /** Starts the process if it is needed and not running, and ends the faults of an aborted run. */
  public void start() {
    if (!isNeeded(live.fabric())) {
      return;
    }
    if (!isRunning()) {
      List<String> command = new ArrayList<>(Privileges.before(false, false));
      command.addAll(ProcessCommands.daemon(1024, LiveMain.CONTROLLER, live.runDirectory()));
      live.startBesideSwitches(NAME, command);
      Wait.until(TIMEOUT, "the controller does not answer", this::answers);
    }
    live.fabric().switches().forEach(each -> impair(each.name()));
  }

  private boolean answers() {
    if (!isRunning()) {
      throw new TopologyException("the controller has ended: " + lastLogLine());
    }
    try {
      return !status().isEmpty();
    } catch (TopologyException starting) {
      return false;
    }
  }

  private String lastLogLine() {
    Path log = RunFile.LOGS.in(live.runDirectory()).resolve(NAME + ".log");
    try (Stream<String> lines = Files.lines(log)) {
      return lines.filter(each -> !each.startsWith("\t")).reduce("see " + log, (_, last) -> last);
    } catch (IOException | UncheckedIOException e) {
      return "see " + log;
    }
  }

  /** Waits until every switch holds the apps' entries; throws if one rejects them. */
  public void awaitSynced() {
    if (isNeeded(live.fabric())) {
      Wait.until(
          "the controller cannot synchronise the switches",
          () -> status().stream().allMatch(ControllerProcess::isSynced));
    }
  }

  private static boolean isSynced(SwitchStatus status) {
    if (!status.error().isEmpty()) {
      throw new TopologyException(status.name() + ": " + status.error() + "; correct that entry");
    }
    return status.synced();
  }

  public List<SwitchStatus> status() {
    return send(new Status(), Status.Answer.class).switches();
  }

  /** Installs the candidate description; returns the number of changes at each reachable switch. */
  public Map<String, ? extends Number> reload() {
    return send(new Reload(), Reload.Answer.class).changes();
  }

  /** One line for each switch; none if the fabric has no controller. */
  public List<String> describe() {
    if (!isNeeded(live.fabric())) {
      return List.of();
    }
    return isRunning()
        ? status().stream().map(SwitchStatus::describe).toList()
        : List.of("the controller has ended; live reload restarts it");
  }

  public List<String> takeProblems() {
    return isNeeded(live.fabric())
        ? send(new Problems(), Problems.Answer.class).problems()
        : List.of();
  }

  /** Starts or ends a fault of the control channel, and ignores other faults. */
  public void inject(Fault fault, boolean begins) {
    boolean ofChannel =
        fault instanceof Fault.ControllerCut || fault instanceof Fault.ControllerDelay;
    if (ofChannel && fault instanceof Fault.OfSwitch target && isNeeded(live.fabric())) {
      if (begins) {
        faults.add(target);
      } else {
        faults.remove(target);
      }
      impair(target.node());
    }
  }

  private void impair(String switchName) {
    boolean cut = faults.contains(new Fault.ControllerCut(switchName));
    long delayNs = 0;
    for (Fault each : faults) {
      if (each instanceof Fault.ControllerDelay(String node, long ns) && node.equals(switchName)) {
        delayNs += ns;
      }
    }
    var _ = send(new Impair(switchName, cut, delayNs), ControlSocket.Done.class);
  }

  private <A extends Record> A send(ControllerRequest request, Class<A> answerType) {
    try (ControlSocket.Client client = ControlSocket.Client.connect(socket(live.runDirectory()))) {
      return client.send(request, answerType, TIMEOUT);
    } catch (ControlSocket.Refusal e) {
      throw new TopologyException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new TopologyException(
          "the controller does not answer at "
              + socket(live.runDirectory())
              + "; see its log in "
              + RunFile.LOGS.in(live.runDirectory()),
          e);
    }
  }
}
