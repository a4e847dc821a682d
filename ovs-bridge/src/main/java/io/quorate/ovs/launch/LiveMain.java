package io.quorate.ovs.launch;

import io.quorate.fabric.Host;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.server.UserClasses;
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
import io.quorate.ovs.topology.UserFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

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
      case CLIENTS -> clients(Path.of(args[1]), args[2], Long.parseLong(args[3]), Path.of(args[4]));
      default -> throw new IllegalArgumentException("no role " + args[0]);
    }
  }

  private static void servers(Deployment live, LaunchOptions options)
      throws IOException, InterruptedException {
    Application application = application(live, Protocol.KEY_VALUE);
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

  private static void clients(Path directory, String workload, long seed, Path out)
      throws IOException, InterruptedException {
    Deployment live = Deployments.open(directory);
    List<ClientProcess.Place> places =
        live.part().hosts(live.fabric()).stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(host -> new ClientProcess.Place(host, live.hostNamespace(host.name())))
            .toList();

    Workload asked = Workload.parse(workload);
    Application application = application(live, asked.protocol());
    new ClientProcess(new ClientProcess.Config(live.fabric(), application, asked, seed, out))
        .run(places, System.in, System.out);
  }

  private static Application application(Deployment live, Protocol builtIn) {
    ServiceClass named = live.fabric().ownService();
    if (named == null) {
      return builtIn;
    }
    OwnService own = UserClasses.service(named);
    Function<RandomGenerator, String> requests =
        random -> {
          try {
            return own.requests().apply(random);
          } catch (RuntimeException | Error thrown) {
            new UserFailure(live.runDirectory()).write("in a client", thrown);
            throw thrown;
          }
        };
    return new OwnService(own.copies(), requests, own.specification(), named);
  }

  static void tell(String line) {
    System.err.println(LogLine.of(line));
  }
}
