package io.quorate.ovs.launch;

import io.quorate.fabric.FabricFile;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.file.BadFile;
import io.quorate.ovs.controller.OpenFlowController;
import io.quorate.ovs.launch.ControllerRequest.Impair;
import io.quorate.ovs.launch.ControllerRequest.Problems;
import io.quorate.ovs.launch.ControllerRequest.Reload;
import io.quorate.ovs.launch.ControllerRequest.Status;
import io.quorate.ovs.process.ControlSocket;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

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
    try (OpenFlowController controller =
            new OpenFlowController(
                live.fabric(), store, name -> live.dial(name, TIMEOUT), LiveMain::tell);
        ControlSocket _ =
            ControlSocket.listen(
                ControllerProcess.socket(directory),
                ControllerRequest.class,
                request -> execute(controller, directory, request))) {
      Thread.currentThread().join();
    } catch (BadFile e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  private static Record execute(
      OpenFlowController controller, Path directory, ControllerRequest request) {
    return switch (request) {
      case Status() -> new Status.Answer(controller.status());
      case Problems() ->
          new Problems.Answer(
              controller.takeProblems().stream()
                  .map(each -> each.substring(0, Math.min(each.length(), PROBLEM_CHARS_MAX)))
                  .toList());
      case Reload() ->
          new Reload.Answer(
              controller.reconfigure(FabricFile.read(RunFile.CANDIDATE.in(directory))));
      case Impair(String switchName, boolean cut, long delayNs) -> {
        controller.impair(switchName, cut, delayNs);
        yield new ControlSocket.Done();
      }
    };
  }
}
