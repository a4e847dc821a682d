package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ping} and {@code path}, and the other verbs on a plain network. */
final class PlainNetworkVerbsTest {

  private static final String CAMPUS = "fabrics/campus.yaml";

  @TempDir Path directory = Path.of("");

  private Path edited(String text, String replacement) throws IOException {
    String campus = Files.readString(Invocation.ROOT.resolve(CAMPUS));
    assertThat(campus).contains(text);
    return Files.writeString(directory.resolve("edited.yaml"), campus.replace(text, replacement));
  }

  @Tag("slow")
  @Test
  @Tag("recorded")
  void theManualShowsWhatTheCommandsPrint() {
    Recorded.quotations(
        Invocation.ROOT.resolve("docs/files/networks.md"),
        "(?s)```console\n\\$ ./quorate (.*?)\n(.*?)```",
        example -> {
          Invocation call =
              Invocation.of((Object[]) example.group(1).replace("'", "").split(" ", -1));
          assertThat(call.exitCode()).as(call.err()).isZero();
          return call.out();
        });
  }

  @Test
  void pingFailsOnADifferenceToExpect() throws IOException {
    Invocation ping = Invocation.of("ping", edited("g1: 30", "g1: 10"));

    assertThat(ping.exitCode()).isEqualTo(1);
    assertThat(ping.out()).contains("  g1 reaches web\n", "  g2 does not reach g1\n");
  }

  @Tag("slow")
  @Test
  void againstAlsoSendsTheProbesThatOnlyTheOldFileHas() throws IOException {
    Invocation ping = Invocation.of("ping", edited("10.0.9.9", "10.0.9.8"), "--against", CAMPUS);

    assertThat(ping.exitCode()).isEqualTo(1);
    assertThat(ping.out())
        .contains(
            "expect: no difference",
            "h1 does not reach 10.0.9.9 on tcp/80",
            "h1 reaches 10.0.9.8 on tcp/80");
  }

  @Tag("slow")
  @Test
  void aHostThatOnlyOneVersionHasLeavesTheComparisonUnknown() throws IOException {
    Invocation ping = Invocation.of("ping", CAMPUS, "--against", edited("h3", "h33"));

    assertThat(ping.exitCode()).as(ping.out()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(ping.err()).contains("not compared", "h33");
  }

  @Tag("slow")
  @Test
  void eachLinkDownFindsALinkWithoutABackup() throws IOException {
    Invocation ping =
        Invocation.of(
            "ping", edited("  - between: [east, west]\n", ""), "--each-link-down", "--json");

    assertThat(ping.exitCode()).isEqualTo(1);
    assertThat(ping.out().replaceAll("[\\s\"]", ""))
        .containsPattern(
            "core-westdown,compared:\\d+,differences:\\[\\{from:h3,to:h1,port:icmp,reached:false");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          h1 | udp,nw_dst=10.0.2.7,tp_dst=53 | reaches dns
          h1 | tcp,nw_dst=10.0.9.9,tp_dst=80 | h1, from east: tcp,nw_src=10.0.9.9,nw_dst=10.0.1.11,tp_src=80
          h1 | tcp,nw_dst=web,tp_dst=22      | the port is closed
          h1 | icmp,nw_dst=h3                | reaches h3
          h1 | icmp,nw_dst=web,nw_ttl=1      | icmp_type=11
          h1 | icmp,nw_dst=10.0.1.77         | no ARP reply for 10.0.1.77
          h1 | icmp,nw_dst=h2,dl_vlan=20     | reaches no host
          h1 | arp,arp_tpa=10.0.1.1          | the network answers h1
          g1 | icmp,nw_dst=web               | has no gateway
          """)
  void pathSaysHowAPacketEnds(String from, String packet, String shown) {
    Invocation path = Invocation.of("path", CAMPUS, "--from", from, packet, "--back");

    assertThat(path.exitCode()).as(path.err()).isZero();
    assertThat(path.out()).contains(shown);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          udp,nw_dst=dns,tp_dst=53      | 0
          udp,nw_dst=dns,tp_dst=54      | 1
          tcp,nw_dst=10.0.9.9,tp_dst=80 | 0
          tcp,nw_dst=web,tp_dst=22      | 1
          icmp,nw_dst=web               | 0
          """)
  void theSendersPortIsOpenForTheAnswer(String packet, int closedPorts) {
    String path = Invocation.of("path", CAMPUS, "--from", "h1", packet, "--back").out();

    assertThat(path).endsWith("  => received\nreaches h1\n");
    assertThat(path.lines().filter(line -> line.contains("closed"))).hasSize(closedPorts);
  }

  @Tag("slow")
  @Test
  void anAnswerToAnotherPortFindsItClosed() throws IOException {
    Path file =
        edited(
            "links:",
            """
            flows: |
              add-flow east priority=60000,udp,tp_src=53,actions=set_field:9->udp_dst,goto_table:10
            links:\
            """);

    assertThat(
            Invocation.of("path", file, "--from", "h1", "udp,nw_dst=dns,tp_dst=53", "--back").out())
        .endsWith("  => received, but the port is closed\nreaches h1\n");
  }

  @Test
  void pathShowsTheEntryThatNearlyMatched() throws IOException {
    Path file =
        edited(
            "links:",
            """
            flows: |
              add-flow east priority=60002,tcp,tp_dst=443,actions=goto_table:10
              add-flow east priority=60001,udp,tp_dst=53,actions=goto_table:10
              add-flow east priority=60000,ip,in_port=h1,actions=drop
            links:\
            """);

    assertThat(Invocation.of("path", file, "--from", "h1", "udp,nw_dst=dns,tp_dst=54").out())
        .containsPattern("nearest miss +priority=60001.*\n +packet has +tp_dst=54\n +=> dropped");
  }

  @Tag("slow")
  @Test
  void pathSeesWhatAnEarlierPacketTaughtTheSwitch() throws IOException {
    Path file =
        edited(
            "links:",
            """
            flows: |
              add-flow east priority=60000,udp,tp_dst=7,actions=learn(table=0,priority=60001,in_port)
            links:\
            """);

    assertThat(Invocation.of("path", file, "--from", "h1", "icmp,nw_dst=web").out())
        .endsWith("reaches web\n");
    assertThat(
            Invocation.of(
                    "path",
                    file,
                    "--from",
                    "h1",
                    "icmp,nw_dst=web",
                    "--after",
                    "udp,nw_dst=web,tp_dst=7")
                .out())
        .endsWith("reaches no host\n");
  }

  @Tag("slow")
  @Test
  void pathSaysWhyAHostHasNoLease() throws IOException {
    Path file = edited("10.0.3.199", "10.0.3.100");

    assertThat(Invocation.of("path", file, "--from", "g2", "icmp,nw_dst=g1").out())
        .contains("g2 got no DHCP lease", "=> warned so far: app \"DHCP\": ");
  }

  @Tag("long")
  @Test
  void aRunReplaysAndIsDrawnButIsNotShrunkOrCompared() {
    Path run = directory.resolve("run");
    Invocation first =
        Invocation.of("run", CAMPUS, "--faults", "random", "--duration", "1s", "--out", run);

    assertThat(first.field("expect")).startsWith("holds");
    assertThat(Invocation.of("replay", run).field("replay")).startsWith("the same digest");
    assertThat(Invocation.of("trace", run, "--to", "10ms").out()).contains("PACKET_IN");
    assertRefused(Invocation.of("shrink", run), "plain network");
    assertRefused(Invocation.of("compare", run, run), "plain network");
  }

  @Tag("slow")
  @Test
  void soakAndFlowsTakeAPlainNetwork() {
    assertThat(
            Invocation.of("soak", CAMPUS, "--seeds", "1..2", "--duration", "1s").field("verdicts"))
        .startsWith("2 fine");
    assertThat(Invocation.of("flows", CAMPUS, "--switch", "east").out())
        .startsWith("# east: ports 1=core")
        .contains("learn(");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ping wan-three                                | needs ordinary hosts
          run campus --workload kv:keys=1               | has no service
          run campus --faults random --knobs            | no Paxos settings
          path campus --from wep icmp                   | did you mean "web"
          path campus --from h1 icmp                    | nw_dst is missing
          path campus --from h1 tcp,nw_dst=web          | tp_dst is missing
          path campus --from h1 icmp,nw_dst=wep         | did you mean "web"
          path campus --from h1 icmp,nw_dst=10.0.2.0/24 | has a mask
          path campus --from h1 icmp,nw_dst=h2,reg0=1   | reg0 cannot be set in this packet
          path campus --from h1 ipv6                    | hosts send icmp
          """)
  void badInputIsRefusedInOneLine(String command, String message) {
    assertRefused(Invocation.of((Object[]) command.split(" ", -1)), message);
  }

  private static void assertRefused(Invocation call, String message) {
    assertThat(call.exitCode()).as(call.err()).isEqualTo(2);
    assertThat(call.err()).hasLineCount(1).contains(message);
  }
}
