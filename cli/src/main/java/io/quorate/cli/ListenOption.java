package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.recipe.Recipe;
import io.quorate.operations.recipe.ServerCommand;
import io.quorate.operations.server.FirstEnvironment;
import io.quorate.ovs.edge.ListenAddress;
import io.quorate.ovs.edge.ListeningSwitch;
import io.quorate.ovs.switchprocess.LaunchOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
   * Throws if the {@code --listen} port is in use, or if other machines could use a recipe's server
   * without a password.
   *
   * @param folder where the fabric has stored the servers' environment, if it has run before
   */
  static void check(LaunchOptions launch, Path folder) {
    ListenAddress address = launch.listen();
    String server = launch.server();
    if (address == null) {
      return;
    }
    if (!address.isLoopback() && server != null) {
      requirePassword(address, new FirstEnvironment(folder).follow(server));
    }
    address.requireFree(launch.hosts().hasStreams());
  }

  static void requirePassword(ListenAddress address, ServerCommand server) {
    for (Recipe each : Recipe.allOf(server)) {
      Optional<List<String>> means = each.missingPassword();
      if (means.isPresent()) {
        throw BadFile.whole(
            "--listen " + address,
            "would let other machines use a server that has no password",
            remedy(means.orElseThrow()));
      }
    }
  }

  private static String remedy(List<String> means) {
    if (means.isEmpty()) {
      return "listen on 127.0.0.1; or copy the recipe, give its server a password, and delete its line `Declares: no-password`";
    }
    return means.getFirst().startsWith("-")
        ? "give the recipe the option %s, or listen on 127.0.0.1".formatted(means.getFirst())
        : "set $%s, as in `sudo %1$s=… quorate`, or listen on 127.0.0.1. A fabric with a log takes the variable at the start after `live down`"
            .formatted(means.getFirst());
  }
}
