package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.fixture.Patience;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fabric of the Redis recipe on port 7000, which a test runs with the commands that a user
 * types.
 */
final class TypedFabric implements AutoCloseable {
  static final String REDIS =
      Invocation.ROOT.resolve("examples/servers/redis/serve").toAbsolutePath().toString();

  /** This command declares no data in files, so each start replays the log. */
  static final String REPLAYED_REDIS = "/bin/true; exec " + REDIS;

  /** Short, since Open vSwitch's sockets are in it. */
  final Path root = Files.createTempDirectory(Path.of("/tmp"), "q");

  final Path file = root.resolve("fabric.yaml");
  final Path runDirectory = root.resolve("live/redis");

  TypedFabric() throws IOException {
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(
        file,
        Files.readString(Path.of(REDIS).resolveSibling("fabric.yaml")).replace("6379", "7000"));
  }

  List<String> command(Object... words) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "umask 077; exec \"$@\"",
                "sh",
                "env",
                "QUORATE_RUN=" + root + "/live",
                Invocation.ROOT + "/quorate",
                "live"));
    Stream.of(words).map(String::valueOf).forEach(command::add);
    return command;
  }

  private Invocation expect(int exitCode, Object... words) {
    try {
      Invocation result = Invocation.of(root, command(words));
      assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
      return result;
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** All that a successful command prints. */
  String live(Object... words) {
    Invocation result = expect(0, words);
    return result.err() + result.out();
  }

  String refused(Object... words) {
    return expect(2, words).err();
  }

  /** The words of {@code live up}. */
  Object[] up(Object... options) {
    return Stream.concat(Stream.<Object>of("up", file, "--links", "direct"), Stream.of(options))
        .toArray();
  }

  Path client() {
    return LiveFabric.open(runDirectory).hostNamespace("c1");
  }

  String redis(String command) throws IOException {
    return RedisWriters.ask(client(), command);
  }

  /** Sends a datagram from a new socket, which the caller closes. */
  static DatagramSocket send(Path client, String word) throws IOException {
    DatagramSocket socket =
        NetworkNamespace.callIn(client, () -> UncheckedIo.get(DatagramSocket::new));
    socket.setSoTimeout(Patience.LIMIT_MS);
    socket.send(
        new DatagramPacket(
            word.getBytes(StandardCharsets.US_ASCII),
            word.length(),
            InetAddress.ofLiteral("10.0.0.100"),
            7000));
    return socket;
  }

  /** As {@code live status}, without the cost of a process. */
  String status() {
    try {
      return String.join("\n", LiveFabrics.describe(LiveFabric.open(runDirectory)));
    } catch (TopologyException | BadFile beingBuilt) {
      return String.valueOf(beingBuilt.getMessage());
    }
  }

  void awaitStatus(String regex) {
    Pattern wanted = Pattern.compile(regex);
    assertThat(
            Patience.comesTrue(() -> {
              Wait.sleep(200);
              return wanted.matcher(status()).find();
            }))
        .as(() -> regex + " is not in " + status())
        .isTrue();
  }

  void awaitHosts() {
    awaitStatus("(?s)(1 of 1 host in step.*){3}");
  }

  boolean hasAllProcesses() {
    try {
      return LiveFabric.open(runDirectory).ended().isEmpty();
    } catch (TopologyException | BadFile beingBuilt) {
      return false;
    }
  }

  void kill(String namePattern) {
    LiveFabric.open(runDirectory).processes().stream()
        .filter(each -> each.name().matches(namePattern))
        .forEach(each -> each.end(false));
  }

  @Override
  public void close() throws IOException {
    KeptLogs.save(root);
    var _ = LastingFabric.remove(runDirectory);
    FileTrees.delete(root);
  }
}
