package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.server.FirstEnvironment;
import io.quorate.ovs.edge.ListenAddress;
import io.quorate.ovs.edge.ListeningSwitch;
import io.quorate.ovs.switchprocess.LaunchOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --listen}: the address at which ordinary programs can connect to the replicated
 * server.
 */
final class ListenOption {
  /** The options of Redis and NATS, which their recipes pass on. */
  private static final Pattern PASSWORD_OPTION =
      Pattern.compile("\\s--(requirepass|auth|pass) +(?!-|''|\"\")\\S");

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
      requirePassword(address, server, new FirstEnvironment(folder)::gives);
    }
    address.requireFree(launch.hosts().hasStreams());
  }

  /** The recipe's line {@code # Declares: no-password} may name the variable that gives it one. */
  static void requirePassword(ListenAddress address, String server, Predicate<String> isGiven) {
    String variable =
        Stream.of(server, ShippedRecipes.beside(server, "serve"))
            .filter(Objects::nonNull)
            .map(each -> ShippedRecipes.declared(each, "no-password"))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (variable == null || PASSWORD_OPTION.matcher(server).find()) {
      return;
    }
    Pattern assignment = Pattern.compile(Pattern.quote(variable) + "=(?!;|''|\"\")\\S");
    if (variable.isEmpty() || !(isGiven.test(variable) || assignment.matcher(server).find())) {
      throw BadFile.whole(
          "--listen " + address,
          "would let other machines use a server that has no password",
          variable.isEmpty()
              ? "listen on 127.0.0.1; or copy the recipe, give its server a password, and delete its line `Declares: no-password`"
              : "set $%s, as in `sudo %1$s=… quorate`, or listen on 127.0.0.1. A fabric with a log takes the variable at the start after `live down`"
                  .formatted(variable));
    }
  }
}
