package io.quorate.ovs.launch;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.server.ServiceSource;
import io.quorate.ovs.host.ClientProcess;
import io.quorate.ovs.host.ExternalServer;
import io.quorate.ovs.host.KeyValueServer;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchMain;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveNames;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Entry point of the child processes that {@code quorate live} starts. */
public final class LiveMain {

  static final String SWITCHES = "switches";
  static final String SERVERS = "servers";
  static final String WATCHED = "watched-server";
  public static final String CLIENTS = "clients";
  static final String CONTROLLER = "controller";

  private LiveMain() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    switch (args[0]) {
      case SWITCHES ->
          SwitchMain.run(
              Path.of(args[1]),
              LaunchOptions.parse(args[2]),
              List.of(args).subList(3, args.length));
      case CONTROLLER -> ControllerMain.run(Path.of(args[1]));
      case SERVERS -> servers(args[1], List.of(args).subList(2, args.length));
      case WATCHED -> watched(Path.of(args[1]), args[2], args[3], Path.of(args[4]));
      case CLIENTS ->
          clients(Path.of(args[1]), args[2], args[3], Long.parseLong(args[4]), Path.of(args[5]));
      default -> throw new IllegalArgumentException("no role " + args[0]);
    }
  }

  /** Takes three words for each server: namespace, port, log file. */
  private static void servers(String service, List<String> words) {
    Application application =
        service.isEmpty() ? Protocol.KEY_VALUE : new ServiceSource(service, null).load();
    for (int i = 0; i < words.size(); i += 3) {
      int port = Integer.parseInt(words.get(i + 1));
      KeyValueServer.start(
          Path.of(words.get(i)), port, Path.of(words.get(i + 2)), application.service());
    }
  }

  private static Host host(Fabric fabric, String name) {
    return fabric.hosts().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no host " + name));
  }

  private static void watched(Path directory, String name, String command, Path log)
      throws IOException {
    Fabric fabric = FabricFile.read(RunFile.DESCRIPTION.in(directory));
    Host host = host(fabric, name);
    int port =
        fabric.perService().stream()
            .filter(serviceFabric -> serviceFabric.serves(host))
            .mapToInt(serviceFabric -> serviceFabric.service().udpPort())
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(name + " serves nothing"));
    int exit = ExternalServer.run(name, host.ipv4(), port, LiveNames.HOST_INTERFACE, command, log);
    tell("the server has ended with exit code " + exit);
    System.exit(exit == 0 ? 1 : exit);
  }

  private static void clients(Path directory, String workload, String service, long seed, Path out)
      throws IOException, InterruptedException {
    Deployment live = Deployment.open(directory);
    List<ClientProcess.Place> places =
        live.fabric().hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(host -> new ClientProcess.Place(host, live.hostNamespace(host.name())))
            .toList();

    Workload asked = Workload.parse(workload);
    Application application =
        service.isEmpty() ? asked.protocol() : new ServiceSource(service, null).load();
    new ClientProcess(new ClientProcess.Config(live.fabric(), application, asked, seed, out))
        .run(places, System.in, System.out);
  }

  static void tell(String line) {
    System.err.println(LogLine.of(line));
  }
}
