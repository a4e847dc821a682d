package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.machines.Part;
import io.quorate.ovs.edge.ListenAddress;
import io.quorate.ovs.edge.ListeningSwitch;
import io.quorate.ovs.switchprocess.LaunchOptions;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --listen}: the address at which ordinary programs can connect to the replicated
 * server.
 */
final class ListenOption {
  @Option(
      names = "--listen",
      paramLabel = "[ADDRESS:]PORT",
      description =
          "Serve every client that reaches this IPv4 address, by UDP and, with --tcp, by TCP."
              + " A bare port means 127.0.0.1 (docs/run/listen.md). Default: nothing listens.")
  private @Nullable String text;

  /**
   * Adds the {@code --listen} address to the options of the switch processes. Throws if {@code
   * --metrics} has the same port, or if no switch on this machine can serve the address.
   */
  LaunchOptions addTo(LaunchOptions launch, Fabric fabric, Part part, MetricsOption metrics) {
    if (text == null) {
      return launch;
    }
    ListenAddress address = ListenAddress.parse(text);
    InetSocketAddress pages = metrics.address();
    if (pages != null && pages.getPort() == address.port()) {
      throw BadFile.whole("--listen " + text, "has the port of --metrics", "choose another port");
    }
    var _ = ListeningSwitch.of(fabric, part);
    return launch.withListen(address);
  }

  /**
   * Throws if the {@code --listen} port is in use. Warns if other machines can reach the port,
   * because anybody there could use the server.
   */
  static void check(LaunchOptions launch, Console console) {
    ListenAddress address = launch.listen();
    if (address == null) {
      return;
    }
    address.requireFree(launch.hosts().hasStreams());
    if (!address.isLoopback()) {
      console.complain(
          "warning: everybody who reaches "
              + address
              + " can use the server, and the recipes have no or well-known passwords (docs/run/listen.md#access-rules)");
    }
  }
}
