package io.quorate.ovs.server;

import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.ovs.port.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** Two network namespaces with a link between them: a server's host, and the host's switch. */
final class PreloadedNetwork implements AutoCloseable {

  static final String HOST = "10.0.0.2";

  /** The switch sends steps from this address. */
  static final String SERVICE = "10.0.0.100";

  /** A second address on the switch's side. */
  static final String STRANGER = "10.0.0.66";

  /** The switch's namespace stays open as the descriptor 9 of a process in the host's namespace. */
  private static final String SCRIPT =
      """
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
          .formatted(HOST, SERVICE, STRANGER);

  /** What a test does inside a namespace. */
  interface Action<T> {
    T run() throws IOException;
  }

  private final Process holder;

  PreloadedNetwork() throws IOException {
    holder =
        Programs.builder(List.of("unshare", "--net", "sh", "-c", SCRIPT))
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

  /** A socket on the switch's side. */
  DatagramSocket socket(String address, int port) {
    return onSwitch(() -> new DatagramSocket(port, InetAddress.ofLiteral(address)));
  }

  /** Waits until no process of the host holds this UDP port. */
  void awaitFree(int port) {
    Patience.until("the port stays in use", () -> onHost(() -> isFree(port)));
  }

  private static boolean isFree(int port) {
    try (var _ = new DatagramSocket(new InetSocketAddress(port))) {
      return true;
    } catch (IOException inUse) {
      return false;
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
