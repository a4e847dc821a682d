package io.quorate.ovs.launch;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts the servers of service hosts: built-in ones in one process, a user's in one each. */
final class Servers {

  static final String SERVER = "server-";

  /** Tables of the sockets in a network namespace; the local address is second. */
  private static final List<String> SOCKET_TABLES = List.of("udp", "udp6");

  private final Deployment live;
  private final @Nullable String command;
  private final String service;

  private record Place(Host host, int port) {}

  /** For {@code command} and {@code service} see {@link LaunchOptions}. */
  Servers(Deployment live, @Nullable String command, String service) {
    this.service = service;
    this.live = live;
    this.command = command;
  }

  void start() {
    List<Place> places = places();
    if (command == null) {
      startOurs(places);
    } else {
      places.forEach(each -> startTheirs(each.host(), command));
    }
  }

  private List<Place> places() {
    return live.fabric().perService().stream()
        .filter(serviceFabric -> serviceFabric.service().delivery() == Service.Delivery.PACKETS)
        .flatMap(
            serviceFabric ->
                serviceFabric.hosts().stream()
                    .filter(serviceFabric::serves)
                    .map(host -> new Place(host, serviceFabric.service().udpPort())))
        .toList();
  }

  private void startOurs(List<Place> places) {
    if (places.isEmpty()) {
      return;
    }
    List<String> words = ProcessCommands.daemon(128 * places.size(), LiveMain.SERVERS, service);
    for (Place each : places) {
      Stream.of(live.hostNamespace(each.host().name()), each.port(), log(each.host()))
          .forEach(word -> words.add(word.toString()));
    }
    Process process = live.startBesideSwitches(name(places.getFirst().host()), words);
    places.forEach(each -> live.adopt(name(each.host()), process.toHandle()));
  }

  private void startTheirs(Host host, String shellCommand) {
    live.startOn(
        host.name(),
        name(host),
        ProcessCommands.daemon(
            128, LiveMain.WATCHED, live.runDirectory(), host.name(), shellCommand, log(host)));
  }

  private Path log(Host host) {
    return RunFile.HOSTS.in(live.runDirectory()).resolve(host.name() + ".packets");
  }

  private static String name(Host host) {
    return SERVER + host.name();
  }

  boolean areReady() {
    return places().stream().allMatch(this::isReady);
  }

  private boolean isReady(Place place) {
    if (live.processes().stream().noneMatch(each -> each.name().equals(name(place.host())))) {
      throw new TopologyException(
          "the server on %s has ended: %s"
              .formatted(place.host().name(), exitMessage(place.host())));
    }
    return listens(live.hostNamespace(place.host().name()), place.port());
  }

  /** True if a UDP socket is bound to the port, according to proc_pid_net(5). */
  static boolean listens(Path namespace, int port) {
    String address = String.format(Locale.ROOT, ":%04X ", port);
    return NetworkNamespace.callIn(
        namespace,
        () ->
            SOCKET_TABLES.stream()
                .map(each -> Path.of("/proc/thread-self/net", each))
                .anyMatch(table -> holds(table, address)));
  }

  private static boolean holds(Path table, String address) {
    try {
      return Files.readAllLines(table).stream().anyMatch(line -> line.contains(address));
    } catch (IOException none) {
      return false; // There is no IPv6.
    }
  }

  /** The server's last output, which precedes the line with its exit code. */
  private String exitMessage(Host host) {
    Path log = RunFile.LOGS.in(live.runDirectory()).resolve(name(host) + ".log");
    try {
      List<String> lines = Files.readAllLines(log);
      return lines.size() < 2 ? "it printed nothing" : lines.get(lines.size() - 2).strip();
    } catch (IOException unreadable) {
      return log + " tells why";
    }
  }
}
