package io.quorate.bench.pipeline;

import io.quorate.bench.Command;
import io.quorate.fabric.Switch;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.OpenFlowVersion;
import io.quorate.ovs.topology.SystemPrograms;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A private Open vSwitch with the dummy datapath, which needs neither root nor interfaces. */
final class DummySwitch implements AutoCloseable {
  final Path folder = Files.createTempDirectory("quorate-dummy");
  private final Thread hook = Thread.ofPlatform().unstarted(this::stop);

  DummySwitch() throws IOException {
    Runtime.getRuntime().addShutdownHook(hook);
    String daemon = " --pidfile --detach --no-chdir -vsyslog:off";
    run("ovsdb-tool create");
    run("ovsdb-server --remote=punix:db.sock" + daemon);
    run("ovs-vsctl --no-wait init");
    run("ovs-vswitchd --enable-dummy=override --disable-system --disable-system-route" + daemon);
  }

  String run(String words) {
    String path = folder.toString();
    return Command.run(
        "env " + words,
        Map.of(
            "OVS_RUNDIR", path, "OVS_DBDIR", path, "PATH", SystemPrograms.ofThisProcess().path()));
  }

  void addBridge(Switch each) {
    run(
        "ovs-vsctl add-br %1$s -- set bridge %1$s datapath-type=dummy fail-mode=secure"
            .formatted(each.name()));
    for (Switch.Port port : each.ports()) {
      run(
          "ovs-vsctl add-port %1$s %1$s-%2$s -- set interface %1$s-%2$s type=dummy ofport_request=%2$s"
              .formatted(each.name(), port.number()));
    }
  }

  OpenFlowSwitch connect(String bridge) {
    return OpenFlowSwitch.connect(
        UnixDomainSocketAddress.of(folder.resolve(bridge + ".mgmt")),
        List.of(OpenFlowVersion.V13),
        Duration.ofMinutes(1));
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(hook);
    stop();
  }

  private void stop() {
    Command.stopOpenVSwitch(folder);
  }
}
