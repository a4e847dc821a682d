package io.quorate.cli;

import io.quorate.cli.DemoTenants.Guest;
import io.quorate.cli.DemoTenants.Tenant;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.operations.join.JoinOptions;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.config.Address;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate control demo}. */
@Command(
    name = "demo",
    header = "Runs a controller with three switches and two tenants on this machine.",
    description = {
      "Builds the switches and hosts in network namespaces, prints what to try, and removes"
          + " everything on Ctrl-C. Needs root, Open vSwitch, ethtool and udhcpc"
          + " (docs/built-on/controller-switches.md)."
    },
    footer = {"  sudo ./quorate control demo"})
final class ControlDemoVerb implements Callable<Integer> {

  private static final String NAME = "control-demo";

  private final Console console;
  private final Deque<Runnable> closers = new ArrayDeque<>();

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description = "Where the API and the page are served. Default: 127.0.0.1:9696.")
  private String listen = ControlConfig.USUAL_ADDRESS.toString();

  @Mixin private RunningTime time = new RunningTime();

  ControlDemoVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException, ExecutionException {
    ShutdownWork last = new ShutdownWork(this::remove);
    try {
      return time.await("the controller", last.notDuring(this::build).failure(), console);
    } catch (TopologyException
        | IllegalArgumentException
        | IllegalStateException
        | UncheckedIOException e) {
      console.complain(ShellText.asCalled(console, String.valueOf(e.getMessage())));
      return ExitCode.BAD_INPUT;
    } finally {
      last.notDuring(this::remove);
      last.pass();
    }
  }

  private void remove() {
    while (!closers.isEmpty()) {
      closers.pop().run();
    }
  }

  private ControlServer build() {
    Path directory = UpOptions.defaults().runDirectory(NAME);
    ControlConfig config =
        ControlConfig.of(RunFile.CONTROLLER.in(directory))
            .withListen(Address.parse(listen))
            .withLog(line -> console.err().print(line + "\n"));
    List.of("ip", "ovs-vswitchd", "ethtool", "udhcpc")
        .forEach(SystemPrograms.ofThisProcess()::demand);
    SwitchLab lab = SwitchLab.up(directory, 3, false);
    closers.push(lab::close);
    for (LabSwitch each : lab.switches()) {
      // The controller is outside their namespaces, so it dials their unix sockets.
      each.join(List.of(JoinOptions.Peer.parse("127.0.0.1", true)), null);
      config =
          config.withDialledSwitch(
              UnixDomainSocketAddress.of(each.runDirectory().resolve("db.sock")));
    }
    ControlServer server = ControlServer.open(config);
    closers.push(server::close);
    server.ready().join();
    List<Guest> guests = populate(lab, new ControlClient(server.endpoint()));
    console.out().print(guide(lab, server.endpoint(), guests));
    return server;
  }

  private static List<Guest> populate(SwitchLab lab, ControlClient api) {
    DemoTenants tenants = new DemoTenants(lab, api);
    Tenant red = tenants.add("red");
    Tenant blue = tenants.add("blue");
    List<LabSwitch> switches = lab.switches();
    List<Guest> guests =
        List.of(
            tenants.plug(red, "red1", "10.1.0.11", switches.get(0)),
            tenants.plug(red, "red2", "10.1.0.12", switches.get(1)),
            tenants.plug(blue, "blue1", "10.1.0.11", switches.get(1)),
            tenants.plug(blue, "blue2", "10.1.0.12", switches.get(2)));
    tenants.addFloating(red, "203.0.113.11", guests.get(0));
    tenants.addFloating(blue, "203.0.113.21", guests.get(2));
    Wait.until(
        "the hosts' ports have not become active",
        () -> guests.stream().allMatch(each -> api.isActive(each.port())));
    api.awaitInstalled();
    guests.forEach(each -> each.host().lease());
    return guests;
  }

  private static String guide(SwitchLab lab, String endpoint, List<Guest> guests) {
    return """
    Three switches are up. Two tenants use the same addresses:

      host    switch  address    floating address
      red1    s1      10.1.0.11  203.0.113.11
      red2    s2      10.1.0.12
      blue1   s2      10.1.0.11  203.0.113.21
      blue2   s3      10.1.0.12

    The page is at %1$s. In another terminal, try:

      sudo ip netns exec %2$s ping -c 3 10.1.0.12    # red2, by a tunnel
      sudo ip netns exec %3$s ping -c 3 %4$s    # outside, by source NAT
      sudo ip netns exec %5$s ping -c 3 203.0.113.11    # red1, from outside
      sudo ovs-ofctl dump-flows unix:%6$s

      export OS_AUTH_TYPE=none OS_ENDPOINT=%1$s
      openstack port list
      openstack port set red2 --disable    # the first ping fails

    Press Ctrl-C to stop and clean up.
    """
        .formatted(
            endpoint,
            guests.getFirst().host().namespace(),
            guests.getLast().host().namespace(),
            SwitchLab.OUTSIDE_ADDRESS,
            lab.hub(),
            lab.switches().getFirst().runDirectory().resolve("br-int.mgmt"));
  }
}
