package io.quorate.ovs.launch;

import io.quorate.base.json.JsonObject;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.file.BadFile;
import io.quorate.ovs.controller.OpenFlowController;
import io.quorate.ovs.process.ControlSocket;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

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
                request -> execute(controller, directory, request))) {
      Thread.currentThread().join();
    } catch (BadFile e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  private static Map<String, Object> execute(
      OpenFlowController controller, Path directory, JsonObject request) {
    return switch (request.text("do")) {
      case "status" -> Map.of("switches", controller.status());
      case "problems" ->
          Map.of(
              "problems",
              controller.takeProblems().stream()
                  .map(each -> each.substring(0, Math.min(each.length(), PROBLEM_CHARS_MAX)))
                  .toList());
      case "reload" ->
          Map.of(
              "changes", controller.reconfigure(FabricFile.read(RunFile.CANDIDATE.in(directory))));
      case "impair" -> {
        controller.impair(request.text("switch"), request.flag("cut"), request.number("delay-ns"));
        yield Map.of();
      }
      default -> throw new IllegalArgumentException("unknown command " + request.text("do"));
    };
  }
}
