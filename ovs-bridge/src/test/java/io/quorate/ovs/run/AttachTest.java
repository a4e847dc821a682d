package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.Attachment;
import io.quorate.ovs.mininet.AttachListener;
import io.quorate.ovs.mininet.AttachOptions;
import io.quorate.ovs.mininet.AttachedVariant;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Durability;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replicas beside an unmodified Mininet: at work, gone, and gone after they were killed. */
@Live(
    openVSwitch = true,
    programs = {"mn", "ethtool", "nsenter", "ping"})
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class AttachTest {

  private static final List<String> SWITCHES = List.of("s1", "s2", "s3");
  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  private final RunningMininet mininet =
      RunningMininet.start(
          "--switch", "ovs,datapath=user,failMode=standalone", "--topo", "linear,3");

  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void leaveNothing() {
    try (mininet) {
      started.forEach(each -> each.destroyForcibly().onExit().join());
      Attachment.clean(directory());
    }
  }

  private Path directory() {
    return mininet.root().resolve("attached");
  }

  private AttachOptions options(List<String> switches, Durability durability) {
    return new AttachOptions(
        directory(),
        mininet.ovsDirectory(),
        switches,
        List.of(),
        List.of(),
        "s1",
        List.of(),
        List.of(),
        "10.0.0.100",
        7000,
        durability,
        0,
        "xdp".equals(System.getProperty("quorate.datapath")),
        AttachedVariant.NONE);
  }

  /** Runs an attachment until its input ends; the test that kills it starts this. */
  public static void main(String[] args) throws IOException {
    AttachOptions options =
        new AttachOptions(
            Path.of(args[0]),
            Path.of(args[1]),
            SWITCHES,
            List.of(),
            List.of(),
            "s2",
            List.of("h3"),
            List.of("h1", "h2"),
            "10.0.0.100",
            7000,
            Durability.DURABLE,
            0,
            DatapathKind.XDP.obstacle().isEmpty(),
            AttachedVariant.NONE);
    try (Attachment attachment = begin(options)) {
      attachment.start();
      System.out.println(attachment.status());
      while (System.in.read() >= 0) {
        System.out.println(attachment.status());
      }
    }
  }

  private static Attachment begin(AttachOptions options) {
    AttachListener patient =
        new AttachListener() {
          @Override
          public void tell(String line) {
            System.err.println(line);
          }

          @Override
          public boolean isCancelled() {
            return false;
          }
        };
    return Attachment.begin(
        options, new LaunchOptions(PortKind.FFM, 1, false), _ -> FaultSchedule.NONE, patient);
  }

  /** What an ordinary client does: it asks again when a datagram seems lost. */
  private static final String CLIENT =
      """
      import socket, sys
      to = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
      to.settimeout(5)
      for attempt in range(12):
          to.sendto(" ".join(sys.argv[1:]).encode(), ("10.0.0.100", 7000))
          try:
              print(to.recv(999).decode())
              break
          except socket.timeout:
              print("asks again")
      """;

  /** Has a host ask. */
  private String ask(String request) throws IOException {
    Path client = Files.writeString(mininet.root().resolve("client.py"), CLIENT);
    return mininet.type("h1 /usr/bin/python3 " + client + " " + request);
  }

  private void pingAll() {
    assertThat(mininet.type("pingall")).contains("0% dropped (6/6 received)");
  }

  @Tag("long")
  @Test
  void theNetworkGoesOnAsBeforeWhileRequestsAreOrdered() throws IOException {
    pingAll();
    String before = mininet.state(SWITCHES, HOSTS);
    try (Attachment attachment = begin(options(SWITCHES, Durability.VOLATILE))) {
      attachment.start();
      assertThat(attachment.hostsWithOffloadDisabled()).containsExactly("h1", "h2", "h3");

      assertThat(ask("me 1 put x 5")).contains("me 1 ok");
      pingAll();
      assertThat(ask("me 2 append x 6")).contains("me 2 ok 56");

      // Every service host was sent the same packets, in the same order.
      List<Path> logs = serverLogs();
      assertThat(logs).hasSize(3);
      Patience.until(
          "no host has both requests", () -> logs.stream().allMatch(AttachTest::isWhole));
      Patience.until("the hosts' packets differ", () -> isSame(logs.getFirst(), logs.getLast()));
      assertThat(attachment.status()).contains(" leads, ").doesNotContain("no answer");
      assertThat(mininet.run("ovs-ofctl", "dump-flows", "s1", "--no-stats"))
          .contains("priority=0 actions=NORMAL", "cookie=0x5155");
    }

    assertThat(mininet.state(SWITCHES, HOSTS)).isEqualTo(before);
    assertThat(directory()).doesNotExist();
    pingAll();
  }

  /** Each packet's record has eight bytes beside the packet. */
  private static boolean isWhole(Path log) {
    return log.toFile().length() >= "me 1 put x 5".length() + "me 2 append x 6".length() + 2 * 8;
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.mismatch(one, other) < 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Path> serverLogs() throws IOException {
    try (var files = Files.list(RunFile.HOSTS.in(directory()))) {
      return files.sorted().toList();
    }
  }

  @Tag("long")
  @Test
  void whatAKilledOneLeavesIsTakenAway() throws IOException, InterruptedException {
    String before = mininet.state(SWITCHES, HOSTS);
    Process attach =
        new ProcessBuilder(command()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    started.add(attach);
    BufferedReader says =
        new BufferedReader(new InputStreamReader(attach.getInputStream(), StandardCharsets.UTF_8));
    assertThat(says.readLine()).contains(" leads, ");
    assertThatThrownBy(() -> Attachment.clean(directory()))
        .isInstanceOf(TopologyException.class)
        .hasMessageContaining("is still running");
    assertThat(mininet.state(SWITCHES, HOSTS)).isNotEqualTo(before);

    attach.destroyForcibly();
    assertThat(attach.waitFor(Patience.LIMIT)).isTrue();
    // Its replicas are processes of their own, and go on.
    pingAll();
    assertThat(mininet.run("ovs-vsctl", "list-ports", "s1")).contains("q-s1");

    assertThat(Attachment.clean(directory())).isTrue();
    assertThat(mininet.state(SWITCHES, HOSTS)).isEqualTo(before);
    assertThat(Attachment.clean(directory())).isFalse();
    pingAll();
  }

  private List<String> command() {
    List<String> command = JavaCommand.quick(AttachTest.class, "-Xmx512m");
    command.add(directory().toString());
    command.add(mininet.ovsDirectory().toString());
    return command;
  }

  @Test
  void whatIsMissingOrInTheWayIsToldAndNothingIsLeft() {
    String before = mininet.state(SWITCHES, HOSTS);

    refused(options(List.of("s1", "s9"), Durability.VOLATILE), "no bridge s9, only [s1, s2, s3]");
    refused(options(List.of("s2", "s3"), Durability.VOLATILE), "give --leader one of s2, s3");
    mininet.run("ovs-ofctl", "add-flow", "s2", "table=241,priority=3,actions=drop");
    refused(options(SWITCHES, Durability.VOLATILE), "s2 has flows in table 241");
    mininet.run("ovs-ofctl", "del-flows", "s2", "table=241");
    mininet.run("ovs-vsctl", "set", "bridge", "s3", "protocols=OpenFlow10");
    refused(options(SWITCHES, Durability.VOLATILE), "s3 allows only [OpenFlow10]");
    mininet.run("ovs-vsctl", "clear", "bridge", "s3", "protocols");

    assertThat(mininet.state(SWITCHES, HOSTS)).isEqualTo(before);
    assertThat(directory()).doesNotExist();
  }

  private static void refused(AttachOptions options, String why) {
    assertThatThrownBy(() -> begin(options)).hasMessageContaining(why);
  }
}
