package io.quorate.ovs.server;

import io.quorate.ovs.port.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The ports on which a host's programs listen. They explain why a server does not come up. */
public record OpenPorts(List<Integer> udp, List<Integer> tcp) {
  static final OpenPorts NONE = new OpenPorts(List.of(), List.of());

  private static final int LOCAL = 1;
  private static final int STATE = 3;
  private static final String UNCONNECTED = "07";
  private static final String LISTENING = "0A";

  /** Reads the tables of proc_pid_net(5) in this folder. */
  static OpenPorts read(Path tables) {
    return new OpenPorts(ports(tables, "udp", UNCONNECTED), ports(tables, "tcp", LISTENING));
  }

  private static List<Integer> ports(Path tables, String protocol, String state) {
    return Stream.of(protocol, protocol + "6")
        .flatMap(name -> rows(tables.resolve(name)))
        .map(row -> row.strip().split(" +", -1))
        .filter(fields -> fields[STATE].equals(state))
        .map(fields -> Integer.parseInt(fields[LOCAL].replaceFirst(".*:", ""), 16))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> rows(Path table) {
    try {
      return Files.readAllLines(table).stream().skip(1);
    } catch (IOException none) {
      return Stream.empty(); // There is no IPv6, or the process has ended.
    }
  }

  /** Reads which TCP and UDP ports are open in a host's network namespace. */
  public static OpenPorts in(Path namespace) {
    return NetworkNamespace.callIn(namespace, () -> read(Path.of("/proc/thread-self/net")));
  }

  public boolean isOnlyTcp(int port) {
    return tcp.contains(port) && !udp.contains(port);
  }

  /** Why a server with these ports gets no datagram of the service, and what to do. */
  String problem(int port) {
    if (isOnlyTcp(port)) {
      return "listens on port " + port + " for TCP only; add --tcp";
    }
    if (udp.contains(port)) {
      return "listens on another address; let it listen on $HOST_ADDRESS or 0.0.0.0";
    }
    String problem = "is not listening on UDP port " + port + " ($SERVICE_PORT)";
    return problem
        + (udp.isEmpty() ? "" : "; it has the UDP ports " + udp)
        + (tcp.isEmpty() ? "" : "; it has the TCP ports " + tcp + ", and TCP needs --tcp");
  }
}
