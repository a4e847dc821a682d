package io.quorate.ovs.launch;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.controller.Store;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.ovs.controller.OpenFlowController;
import io.quorate.ovs.launch.ControllerRequest.Impair;
import io.quorate.ovs.launch.ControllerRequest.Problems;
import io.quorate.ovs.launch.ControllerRequest.Reload;
import io.quorate.ovs.launch.ControllerRequest.Status;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The controller process of a live fabric. {@link ControllerProcess} is its client. */
final class ControllerMain {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int PROBLEM_CHARS_MAX = 500;

  private ControllerMain() {}

  /** Serves until the process is killed, which is safe at any time. */
  static void run(Path directory) throws IOException, InterruptedException {
    LiveFabric live = LiveFabric.open(directory);
    Privileges.on(live, List.of(), LiveMain::tell);
    Store store = Store.onDisk(RunFile.CONTROLLER.in(directory));
    Map<String, LiveFabric> describedIn = new ConcurrentHashMap<>();
    Consumer<Fabric> learnSwitches =
        fabric -> {
          LiveFabric described = live.as(fabric);
          fabric.switches().forEach(each -> describedIn.put(each.name(), described));
        };
    learnSwitches.accept(live.fabric());
    Function<String, OpenFlowSwitch> dial =
        name -> Objects.requireNonNull(describedIn.get(name)).dial(name, TIMEOUT);
    try (OpenFlowController controller =
            new OpenFlowController(live.fabric(), store, dial, LiveMain::tell);
        ControlSocket _ =
            ControlSocket.listen(
                ControllerProcess.socket(directory),
                ControllerRequest.class,
                request -> execute(controller, directory, learnSwitches, request))) {
      Thread.currentThread().join();
    } catch (BadFile e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  private static Record execute(
      OpenFlowController controller,
      Path directory,
      Consumer<Fabric> learnSwitches,
      ControllerRequest request) {
    return switch (request) {
      case Status() -> new Status.Answer(controller.status());
      case Problems() ->
          new Problems.Answer(
              controller.takeProblems().stream()
                  .map(each -> each.substring(0, Math.min(each.length(), PROBLEM_CHARS_MAX)))
                  .toList());
      case Reload() -> {
        Fabric changed = FabricFile.read(RunFile.CANDIDATE.in(directory));
        learnSwitches.accept(changed);
        yield new Reload.Answer(controller.reconfigure(changed));
      }
      case Impair(String switchName, boolean cut, long delayNs) -> {
        controller.impair(switchName, cut, delayNs);
        yield new ControlSocket.Done();
      }
    };
  }
}
