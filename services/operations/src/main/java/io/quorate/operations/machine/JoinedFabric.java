package io.quorate.operations.machine;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Machines;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A fabric on several machines, as a command on one of them reaches it. Thread-safe. */
public final class JoinedFabric implements SwitchProcesses {
  /** Above what an agent waits for its servers to listen. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final AgentFiles files;
  private final Fabric fabric;
  private final Part part;

  /** An answer, and this machine's times between which the other one gave it. */
  public record Timed<A>(A answer, long sentNs, long receivedNs) {}

  public JoinedFabric(Path runDirectory) {
    this.files = new AgentFiles(runDirectory);
    this.fabric = files.fabric();
    this.part = files.part();
  }

  /** The names of the fabrics that this machine has joined, sorted. */
  public static List<String> names() {
    return Stream.ofNullable(AgentFiles.root().toFile().listFiles())
        .flatMap(Stream::of)
        .filter(each -> new AgentFiles(each.toPath()).exist())
        .map(File::getName)
        .sorted()
        .toList();
  }

  /** Empty unless this machine has joined a fabric of that name. */
  public static Optional<JoinedFabric> named(String name) {
    return names().contains(name)
        ? Optional.of(new JoinedFabric(AgentFiles.root().resolve(name)))
        : Optional.empty();
  }

  @Override
  public Fabric fabric() {
    return fabric;
  }

  public Machines machines() {
    return part.machines();
  }

  /** The name of this machine. */
  public String self() {
    return part.name();
  }

  public AgentRequest.Survey.Answer survey() {
    return askAgent(new AgentRequest.Survey(), AgentRequest.Survey.Answer.class);
  }

  /** Throws {@link SilentMachine} without an answer, and {@link TopologyException} if refused. */
  public <A extends Record> Timed<A> request(
      String machine, MachineRequest request, Class<A> answerType) {
    var relayed =
        askAgent(
            new AgentRequest.Relay(machine, ControlSocket.text(request)),
            AgentRequest.Relay.Answer.class);
    if (!relayed.silence().isEmpty()) {
      throw new SilentMachine(machine, relayed.silence());
    }
    try {
      return new Timed<>(
          JsonRecords.of(answerType, JsonText.object(relayed.answer())),
          relayed.sentNs(),
          relayed.receivedNs());
    } catch (IllegalArgumentException e) {
      throw new OperationFailure(
          "the answer of " + machine + " is malformed: " + e.getMessage(), e);
    }
  }

  private <A extends Record> A askAgent(AgentRequest request, Class<A> answerType) {
    try (ControlSocket.Client client = ControlSocket.Client.connect(files.socket())) {
      return client.send(request, answerType, TIMEOUT);
    } catch (ControlSocket.Refusal e) {
      throw new OperationFailure(Printable.line(String.valueOf(e.getMessage())), e);
    } catch (IOException e) {
      throw new OperationFailure(
          "the agent of %s on this machine does not answer; run this as root, and keep `quorate live join` running"
              .formatted(fabric.name()),
          e);
    }
  }

  @Override
  public <A extends Record> A send(String switchName, SwitchRequest request, Class<A> answerType) {
    String machine = machines().running(switchName).orElseThrow().name();
    return request(
            machine, new MachineRequest.Ask(switchName, ControlSocket.text(request)), answerType)
        .answer();
  }

  /** That of this machine's part. */
  @Override
  public Path runDirectory() {
    return files.runDirectory();
  }

  /** True unless this machine's part has been stopped in order. */
  public boolean runsHere() {
    return isAgentRunning() || Files.exists(RunFile.STATE.in(files.runDirectory()));
  }

  /**
   * Stops the fabric on every machine that answers, and returns the names of the others. Throws if
   * the logs could not bring the servers' data back.
   */
  public List<String> stop() {
    PacketLogs.requireReplay(this);
    List<String> silent = tellOthers(new MachineRequest.Stop());
    var _ = tell(part.name(), new MachineRequest.Stop()); // It may end before its answer has left.
    Wait.until("the agent does not stop", () -> !isAgentRunning());
    LiveFabric.stop(files.runDirectory()); // What a killed agent has left.
    return silent;
  }

  /** As {@link #stop}, but deletes the data too. */
  public List<String> delete() {
    List<String> silent = tellOthers(new MachineRequest.Down());
    if (isAgentRunning()) {
      var _ = tell(part.name(), new MachineRequest.Down());
      Wait.until(
          "the agent has not removed " + files.runDirectory(),
          () -> !Files.exists(files.runDirectory()));
    } else {
      var _ = LiveFabric.down(files.runDirectory());
    }
    return silent;
  }

  private List<String> tellOthers(MachineRequest order) {
    return machines().names().stream()
        .filter(each -> !each.equals(part.name()) && !tell(each, order))
        .toList();
  }

  private boolean isAgentRunning() {
    try (ControlSocket.Client _ = ControlSocket.Client.connect(files.socket())) {
      return true;
    } catch (IOException none) {
      return false;
    }
  }

  private boolean tell(String machine, MachineRequest order) {
    try {
      var _ = request(machine, order, ControlSocket.Done.class);
      return true;
    } catch (TopologyException silent) {
      return false;
    }
  }
}
