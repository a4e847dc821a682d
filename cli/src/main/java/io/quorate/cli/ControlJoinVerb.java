package io.quorate.cli;

import io.quorate.control.ovs.SwitchTls;
import io.quorate.operations.join.JoinOptions;
import io.quorate.operations.join.SwitchJoin;
import io.quorate.ovs.mininet.AttachOptions;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate control join}. */
@Command(
    name = "join",
    header = "Joins this machine's Open vSwitch to the controllers.",
    description = {
      "Sets up the bridge, its tunnel port and its connections. An omitted option keeps"
          + " its value from the last join. Repeating the command changes nothing"
          + " (docs/built-on/controller-switches.md)."
    },
    footer = {
      "  sudo ./quorate control join",
      "  sudo ./quorate control join 10.0.0.1 10.0.0.2 --tunnel-ip 10.0.0.7 \\",
      "      --certificate s7.pem --key s7.key --trust ca.pem"
    })
final class ControlJoinVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(
      paramLabel = "CONTROLLER",
      arity = "0..*",
      description =
          "HOST, or HOST:OPENFLOW_PORT:OVSDB_PORT, of each controller. Default:"
              + " 127.0.0.1:6653:6640.")
  private List<String> controllers = List.of();

  @Option(
      names = "--listen",
      paramLabel = "HOST",
      description =
          "Wait for the controllers to connect to this address: HOST, or"
              + " HOST:OPENFLOW_PORT:OVSDB_PORT.")
  private @Nullable String listen;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "A unique name for the switch. Default: the host's name.")
  private String name = "";

  @Option(
      names = "--tunnel-ip",
      paramLabel = "ADDRESS",
      description =
          "This machine's IPv4 address for VXLAN. Without this address, the switch has no"
              + " tunnels.")
  private String tunnelIp = "";

  @Option(names = "--bridge", paramLabel = "NAME", description = "Default: br-int.")
  private String bridge = "";

  @Option(
      names = "--datapath",
      paramLabel = "TYPE",
      description =
          "The datapath of a new bridge. Default: system if the kernel's module is loaded,"
              + " otherwise netdev.")
  private String datapath = "";

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description = "The switch's TLS certificate.")
  private @Nullable Path certificate;

  @Option(names = "--key", paramLabel = "FILE", description = "The certificate's private key.")
  private @Nullable Path key;

  @Option(
      names = "--trust",
      paramLabel = "FILE",
      description = "The authority that signs the controllers' certificates.")
  private @Nullable Path trust;

  @Option(
      names = "--ovs-rundir",
      paramLabel = "DIR",
      description = "Open vSwitch's run directory. Default: $OVS_RUNDIR, or /var/run/openvswitch.")
  private @Nullable Path ovsDirectory;

  @Option(
      names = "--accept-loss",
      description =
          "Take the bridge from another controller, or from another store. Its flows are deleted.")
  private boolean acceptLoss;

  ControlJoinVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Path directory =
        Objects.requireNonNullElseGet(ovsDirectory, AttachOptions::defaultOvsDirectory)
            .toAbsolutePath();
    SwitchJoin.Joined joined;
    try {
      joined = SwitchJoin.run(new Shell(directory), List.of(), directory, options());
    } catch (IllegalArgumentException | TopologyException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
    console
        .out()
        .print(
            "switch %s %s: bridge %s, %s, controllers %s\n"
                .formatted(
                    joined.name(),
                    joined.changed() ? "is configured" : "is unchanged",
                    joined.bridge(),
                    joined.tunnelIp().isEmpty()
                        ? "no tunnels"
                        : "tunnels from " + joined.tunnelIp(),
                    String.join(" ", joined.controllers())));
    return ExitCode.FINE;
  }

  private JoinOptions options() {
    List<JoinOptions.Peer> peers = new ArrayList<>();
    controllers.forEach(each -> peers.add(JoinOptions.Peer.parse(each, false)));
    if (listen != null) {
      peers.add(JoinOptions.Peer.parse(listen, true));
    }
    JoinOptions.KeyFiles tls = null;
    if (certificate != null && key != null && trust != null) {
      tls = new JoinOptions.KeyFiles(certificate, key, trust);
      var _ = SwitchTls.load(certificate, key, trust); // Open vSwitch would only log a mistake.
    } else if (certificate != null || key != null || trust != null) {
      throw new IllegalArgumentException("TLS needs all of --certificate, --key and --trust");
    }
    return new JoinOptions(name, bridge, datapath, tunnelIp, peers, tls, acceptLoss);
  }
}
