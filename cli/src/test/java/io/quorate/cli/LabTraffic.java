package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Traffic between the namespaces of a lab. */
record LabTraffic(SwitchLab lab) {

  private static final Pattern REPLY = Pattern.compile("bytes from .* icmp_seq=(\\d+)");

  interface Opening<T> {
    T open() throws IOException;
  }

  /** Opens a socket in a namespace. */
  static <T> T in(String namespace, Opening<T> opening) {
    return NetworkNamespace.callIn(
        NetworkNamespace.named(namespace),
        () -> {
          try {
            return opening.open();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  static DatagramSocket udp(String namespace, int port) {
    return in(namespace, () -> new DatagramSocket(port));
  }

  static void send(DatagramSocket from, InetSocketAddress to, String text) {
    try {
      from.send(new DatagramPacket(text.getBytes(UTF_8), text.length(), to));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  record Datagram(InetSocketAddress sender, String text) {}

  static Optional<Datagram> receive(DatagramSocket socket, int timeoutMs) {
    DatagramPacket packet = new DatagramPacket(new byte[100], 100);
    try {
      socket.setSoTimeout(timeoutMs);
      socket.receive(packet);
    } catch (SocketTimeoutException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String text = new String(packet.getData(), 0, packet.getLength(), UTF_8);
    return Optional.of(new Datagram((InetSocketAddress) packet.getSocketAddress(), text));
  }

  /** What a command prints in a namespace, whether it succeeds or not. */
  String output(String namespace, String command) {
    return lab.group().run(namespace, command + " || true");
  }

  /** Waits for the answer to a ping. */
  void assertReaches(String namespace, String address) {
    Patience.until(
        namespace + " cannot reach " + address,
        () -> REPLY.matcher(output(namespace, "ping -n -c1 -W1 " + address)).find());
  }

  void assertIsolated(String namespace, String address) {
    assertThat(output(namespace, "ping -n -c2 -i0.1 -W0.3 " + address)).contains(" 0 received");
  }

  /** Pings 50 times a second, from when the first answer has come. */
  SteadyPing steadyPing(String namespace, String address) {
    assertReaches(namespace, address);
    String name = "ping-%s-%s".formatted(namespace, address);
    Process process = lab.group().start(name, namespace, List.of("ping", "-n", "-i0.02", address));
    SteadyPing ping =
        new SteadyPing(process, RunFile.LOGS.in(lab.group().directory()).resolve(name + ".log"));
    ping.assertNoLoss();
    return ping;
  }

  record SteadyPing(Process process, Path log) implements AutoCloseable {

    /** Waits for further answers, and requires that all pings before them had exactly one. */
    void assertNoLoss() {
      int before = answered().size();
      Patience.until(
          "the pings of " + log + " are not answered", () -> answered().size() > before + 5);
      // The kernel's datapath lets packets overtake those that wait for ovs-vswitchd.
      List<Integer> sent = IntStream.rangeClosed(1, Collections.max(answered())).boxed().toList();
      Patience.until("a ping of " + log + " is lost", () -> answered().containsAll(sent));
      assertThat(answered()).as(log.toString()).doesNotHaveDuplicates();
    }

    private List<Integer> answered() {
      try {
        String text = Files.readString(log);
        return REPLY
            .matcher(text.substring(0, text.lastIndexOf('\n') + 1))
            .results()
            .map(each -> Integer.valueOf(each.group(1)))
            .toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {
      process.destroy();
    }
  }
}
