package io.quorate.control.ovs;

import io.quorate.openflow.peer.ListeningSocket;
import io.quorate.openflow.peer.Sockets;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a controller and its switches reach each other.
 *
 * @param openFlow where bridges connect; null for nowhere
 * @param ovsdb where their databases connect; null for nowhere
 * @param dialled the databases of switches that wait to be dialled
 * @param tls for all TCP connections; required beyond loopback
 */
public record DriverConfig(
    @Nullable SocketAddress openFlow,
    @Nullable SocketAddress ovsdb,
    List<SocketAddress> dialled,
    @Nullable PemPaths tls) {

  /** The controller's certificate and key, and the authorities that sign those of switches. */
  public record PemPaths(Path certificate, Path key, Path trust) {}

  /** For a controller without switches. */
  public static final DriverConfig NONE = new DriverConfig(null, null, List.of(), null);

  // IANA has assigned these ports.
  public static final String USUAL_OPENFLOW = "127.0.0.1:6653";
  public static final String USUAL_OVSDB = "127.0.0.1:6640";

  private static final String UNIX = "unix:";

  /**
   * The table {@code switches} of a controller's file.
   *
   * <dl>
   *   <dt>{@code openflow}, {@code ovsdb}
   *   <dd>Where switches connect: {@code HOST:PORT} or {@code unix:PATH}. Without the table:
   *       127.0.0.1:6653 and 127.0.0.1:6640.
   *   <dt>{@code dial}
   *   <dd>The databases of switches that wait to be dialled, like {@code [10.0.0.7:6640]} after
   *       {@code join --listen 10.0.0.7}.
   *   <dt>{@code tls}
   *   <dd>The PEM files {@code certificate}, {@code key} and {@code trust} for all TCP connections.
   *       Required beyond loopback.
   * </dl>
   */
  private static final List<String> KEYS = List.of("openflow", "ovsdb", "dial", "tls");

  public DriverConfig {
    dialled = List.copyOf(dialled);
  }

  /** Reads the key {@code switches} of a controller's file. */
  public static DriverConfig read(ConfigValue value) {
    value.allowKeys(KEYS);
    DriverConfig config = NONE;
    if (value.find("openflow").isPresent() || value.find("ovsdb").isPresent()) {
      config = config.listening(address(value.get("openflow")), address(value.get("ovsdb")));
    }
    for (ConfigValue each : value.find("dial").map(ConfigValue::list).orElse(List.of())) {
      config = config.dialling(address(each));
    }
    if (value.find("tls").isPresent()) {
      ConfigValue files = value.get("tls").allowKeys(List.of("certificate", "key", "trust"));
      config =
          config.secured(
              new PemPaths(
                  files.get("certificate").path(),
                  files.get("key").path(),
                  files.get("trust").path()));
    }
    config.requireTls();
    return config;
  }

  private static SocketAddress address(ConfigValue value) {
    String text = value.text();
    return value.check(() -> address(text));
  }

  public DriverConfig listening(SocketAddress bridges, SocketAddress databases) {
    return new DriverConfig(bridges, databases, dialled, tls);
  }

  public DriverConfig dialling(SocketAddress database) {
    return new DriverConfig(
        openFlow,
        ovsdb,
        Stream.concat(dialled.stream(), Stream.of(database)).distinct().toList(),
        tls);
  }

  public DriverConfig secured(PemPaths files) {
    return new DriverConfig(openFlow, ovsdb, dialled, files);
  }

  void requireTls() {
    for (SocketAddress each :
        Stream.concat(Stream.of(openFlow, ovsdb), dialled.stream()).toList()) {
      if (tls == null && each != null && !ListeningSocket.isLocal(each)) {
        throw new IllegalArgumentException(
            Sockets.text(each)
                + " is not a loopback address; set switches.tls in the controller's file");
      }
    }
  }

  /** Parses {@code HOST:PORT} or {@code unix:PATH}; throws IllegalArgumentException otherwise. */
  public static SocketAddress address(String text) {
    return text.startsWith(UNIX)
        ? UnixDomainSocketAddress.of(text.substring(UNIX.length()))
        : Address.parseUrl(text, false).resolve();
  }
}
