package io.quorate.ovs.server;

import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.ovs.port.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Two network namespaces with a link between them: a server's host, and the host's switch. */
final class PreloadedNetwork implements AutoCloseable {

  static final String HOST = "10.0.0.2";

  /** The switch sends steps from this address. */
  static final String SERVICE = "10.0.0.100";

  /** A second address on the switch's side. */
  static final String CLIENT = "10.0.0.1";

  /** The switch's namespace stays open as the descriptor 9 of a process in the host's namespace. */
  private static String script(String near, String far) {
    return """
    exec 9</proc/self/ns/net unshare --net sh -ec '
      ip -batch - <<END
        link set lo up
        link add host mtu 65535 type veth peer name switch mtu 65535 netns /proc/self/fd/9
        address add %s/8 dev host
        link set host up
    END
      nsenter --net=/proc/self/fd/9 ip -batch - <<END
        address add %s/8 dev switch
        address add %s/8 dev switch
        link set switch up
    END
      echo
      exec cat'
    """
        .formatted(near, far, CLIENT);
  }

  /** What a test does inside a namespace. */
  interface Action<T> {
    T run() throws IOException;
  }

  /** The address of the server's host. */
  final String host;

  private final Process holder;

  PreloadedNetwork() throws IOException {
    this(HOST);
  }

  PreloadedNetwork(String host) throws IOException {
    this(host, SERVICE);
  }

  /** For a server on plain Linux, whose host has the service's address itself. */
  static PreloadedNetwork withoutSwitch() throws IOException {
    return new PreloadedNetwork(SERVICE, HOST);
  }

  private PreloadedNetwork(String near, String far) throws IOException {
    host = near;
    holder =
        Programs.builder(List.of("unshare", "--net", "sh", "-c", script(near, far)))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (holder.getInputStream().read() < 0) {
      throw new IOException("cannot create the network; see the output above");
    }
  }

  <T> T onHost(Action<T> action) {
    return in(NetworkNamespace.ofProcess(holder.pid()), action);
  }

  <T> T onSwitch(Action<T> action) {
    return in(Path.of("/proc/" + holder.pid() + "/fd/9"), action);
  }

  /**
   * A socket on the switch's side. A process that another thread is starting may still hold a
   * closed socket of that port for a moment.
   */
  DatagramSocket socket(String address, int port) {
    return onSwitch(() -> {
      DatagramSocket socket = new DatagramSocket(null);
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address, port));
      return socket;
    });
  }

  /** Waits until no process of the host has a UDP port. */
  void awaitNoPorts() {
    Patience.until("a port stays in use", () -> udpSockets().lines().count() == 1);
  }

  boolean isBound(int port) {
    return udpSockets().contains(":%04X ".formatted(port));
  }

  /** A heading, and a line for each socket. */
  private String udpSockets() {
    try {
      return Files.readString(Path.of("/proc/" + holder.pid() + "/net/udp"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> T in(Path namespace, Action<T> action) {
    return NetworkNamespace.callIn(
        namespace,
        () -> {
          try {
            return action.run();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  @Override
  public void close() {
    holder.destroyForcibly().onExit().join();
  }
}
