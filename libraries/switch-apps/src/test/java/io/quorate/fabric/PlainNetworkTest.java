package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.reach.Difference;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainNetworkTest {

  private static final String OFFICE =
      """
      fabric: office
      switches: [S1, S2]
      controller: {latency: 3ms}
      hosts:
        - {host: web, on: S1, ip: 10.0.2.8/25, gateway: 10.0.2.1, listen: [tcp/80]}
        - {hosts: [a, b], on: S2, ip: dhcp}
      links:
        - between: [S1, S2]
      expect:
        - {from: all, to: all}
        - {from: b, to: web, reach: no}
        - {from: a, to: [web, 10.0.2.100], port: tcp/80}
      """;

  private static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("f.yaml", text));
  }

  @Test
  void hostsHavePrefixGatewayAndPorts() {
    Fabric office = parse(OFFICE);

    assertThat(office.hasPaxos()).isFalse();
    assertThat(office.services()).isEmpty();
    assertThat(office.host("web").prefixLength()).isEqualTo(25);
    assertThat(office.host("web").gateway()).isEqualTo(0x0a000201);
    assertThat(office.host("web").listens()).hasToString("[tcp/80]");
    assertThat(office.hosts()).extracting(Host::usesDhcp).containsExactly(false, true, true);
    assertThat(office.hosts()).extracting(Host::mac).doesNotHaveDuplicates();
  }

  @Test
  void fileWriterAndBuilderAgree() {
    Fabric built =
        Fabric.builder("office")
            .switches("S1", "S2")
            .controllerLatency(Duration.ofMillis(3))
            .host("S1", "web", host -> host.ip("10.0.2.8/25").gateway("10.0.2.1").listen("tcp/80"))
            .host("S2", "a", HostBuilder::dhcp)
            .host("S2", "b", HostBuilder::dhcp)
            .link("S1", "S2")
            .expect(rule -> rule.from("all").to("all"))
            .expect(rule -> rule.from("b").to("web").reach(false))
            .expect(rule -> rule.from("a").to("web", "10.0.2.100").port("tcp/80"))
            .build();

    assertThat(parse(OFFICE)).isEqualTo(built).isEqualTo(parse(FabricFile.write(built)));
  }

  @ParameterizedTest
  @CsvSource({
    "tcp/80,80/TCP",
    "tcp/80,tcp 80",
    "[tcp/80],tcp:80",
    "dhcp,DHCP",
    "/25,/255.255.255.128",
    "all,All",
    "reach: no,Reach: false"
  })
  void otherSpellingsMeanTheSame(String usual, String other) {
    assertThat(parse(OFFICE.replace(usual, other))).isEqualTo(parse(OFFICE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.0.2.1,    | 10.0.2.129,             | 5  | outside the host's subnet
          10.0.2.1,    | 10.0.2.8,               | 5  | is the host itself
          10.0.2.8/25  | 10.0.2.255              | 5  | is a network or broadcast address
          [tcp/80]     | 80                      | 5  | not a protocol and a port
          [tcp/80]     | tcp/65536               | 5  | there is no port 65536
          [tcp/80]     | udp/80                  | 12 | web does not listen on tcp/80
          dhcp         | dhcp, gateway: 10.0.0.1 | 6  | without a fixed address
          host: web    | client: web             | 5  | needs a Paxos group
          to: web      | to: wep                 | 11 | did you mean "web"
          to: web      | to: b                   | 11 | tests nothing
          controller   | service                 | 3  | needs a Paxos group
          on: S2       | on: [S1, S2, S1]        | 6  | a host has one link, or two
          """)
  void aMistakeIsReportedWithItsLine(String right, String wrong, int line, String message) {
    assertThatThrownBy(() -> parse(OFFICE.replace(right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageStartingWith("f.yaml:" + line + ":")
        .hasMessageContaining(message);
  }

  @Test
  void theLastRuleCountsAndUncoveredProbesAreNotJudged() {
    Fabric office = parse(OFFICE);
    SequencedMap<ReachProbe, Boolean> results = new LinkedHashMap<>();
    ReachProbe.all(office).forEach(probe -> results.put(probe, probe.toAddress().isEmpty()));
    Reachability seen = new Reachability(results);

    assertThat(seen.differencesFrom(Reachability.expected(office)))
        .map(Difference::toString)
        .containsExactly("b reaches web", "a does not reach 10.0.2.100 on tcp/80");
    assertThat(seen.matrix())
        .containsExactly(
            "from \\ to  web  a   b   web     10.0.2.100",
            "                        tcp/80  tcp/80",
            "web        -    ok  ok  -       X",
            "a          ok   -   ok  ok      X",
            "b          ok   ok  -   ok      X");
  }

  @Test
  void tooManyProbesAreRefused() {
    String[] names = IntStream.range(0, 400).mapToObj(i -> "h" + i).toArray(String[]::new);
    Fabric large = Fabric.builder("large").switches("S1").hosts("S1", names).build();

    assertThatThrownBy(() -> ReachProbe.all(large)).hasMessageContaining("more than 100000 probes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "at: 1s, reconfigure: {add: S1}",
        "at: 1s, reboot: S1",
        "at: when S1 first leads, crash: S1"
      })
  void faultsOfPaxosAreRefused(String fault) {
    assertThatThrownBy(
            () -> FaultFile.parse(new TextFile("f", "faults: [{" + fault + "}]"), parse(OFFICE)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("plain network");
  }
}
