package io.quorate.ovs.launch;

import io.quorate.fabric.Host;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.server.ServiceSource;
import io.quorate.ovs.host.ClientProcess;
import io.quorate.ovs.mininet.Deployments;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.server.ServersMain;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.SwitchMain;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Entry point of the child processes that {@code quorate live} starts. */
public final class LiveMain {

  static final String SWITCHES = "switches";
  static final String SERVERS = "servers";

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
      case SERVERS -> servers(Deployments.open(Path.of(args[1])), LaunchOptions.parse(args[2]));
      case CLIENTS ->
          clients(Path.of(args[1]), args[2], args[3], Long.parseLong(args[4]), Path.of(args[5]));
      default -> throw new IllegalArgumentException("no role " + args[0]);
    }
  }

  private static void servers(Deployment live, LaunchOptions options)
      throws IOException, InterruptedException {
    Application application =
        options.service().isEmpty()
            ? Protocol.KEY_VALUE
            : new ServiceSource(options.service(), null).load();
    try {
      new ServersMain(
              live,
              options.hosts(),
              options.limits(),
              work -> Privileges.withTheirFiles(live, work))
          .start(options.server(), application, options.key());
    } catch (TopologyException | PortException e) {
      System.err.println(e.getMessage()); // The parent process repeats this line.
      System.exit(1);
    }
    Thread.currentThread().join();
  }

  private static void clients(Path directory, String workload, String service, long seed, Path out)
      throws IOException, InterruptedException {
    Deployment live = Deployments.open(directory);
    List<ClientProcess.Place> places =
        live.part().hosts(live.fabric()).stream()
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
