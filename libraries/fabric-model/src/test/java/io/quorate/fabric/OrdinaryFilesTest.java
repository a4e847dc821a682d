package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.fabric.tally.SwitchTally;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fabric as people type, save and copy it is the fabric that they mean, or is refused. */
class OrdinaryFilesTest {

  @TempDir private Path temp;

  private static final String CLEAN =
      """
      # A small one, as one types it
      fabric: small
      switches: [WAN0, S1, S2]
      hosts:
        - {client: c1, on: WAN0, ip: 10.0.0.9, mac: "02:00:0a:0b:0c:0d"}
        - {service-host: h1, on: S1}
      links:
        - {between: [WAN0, S1], latency: 1ms, bandwidth: 10Mbit/s}
        - between: [S1, S2]
          latency: 80us..120us
          backup: no
      service:
        delivery: packets
      paxos:
        members: [S1, S2]
      flows: |
        table=0,priority=7,udp,tp_dst=9,actions=drop
      """;

  private static String meaning(byte[] bytes) {
    return FabricFile.write(FabricFile.parse(TextFile.of("x.yaml", bytes)));
  }

  private static String meaning(String text) {
    return meaning(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backup: no | backup: No",
        "backup: no | backup: OFF",
        "latency: 1ms | latency: 1 Millisecond",
        "latency: 1ms | latency: 1000 usecs",
        "10Mbit/s | 10Mbit",
        "10Mbit/s | 10 Mb/s",
        "\"02:00:0a:0b:0c:0d\" | 02-00-0A-0B-0C-0D",
        "\"02:00:0a:0b:0c:0d\" | 0200.0a0b.0c0d",
        "\"02:00:0a:0b:0c:0d\" | 02000a0b0c0d",
        "\"02:00:0a:0b:0c:0d\" | 2:0:a:b:c:d",
        "ip: 10.0.0.9 | ip: 10.0.0.9/24",
        "ip: 10.0.0.9 | ip: 10.0.0.9/255.255.255.0",
        "ip: 10.0.0.9 | ip: 010.000.000.009",
        "ip: 10.0.0.9 | ip: \"::ffff:10.0.0.9\"",
        "delivery: packets | delivery: Packets",
        "fabric: small | Fabric: small",
        "service-host: | SERVICE_HOST:",
        "service-host: | serviceHost:",
      })
  void inOtherWords(String clean, String typed) {
    assertThat(CLEAN).contains(clean);

    if (typed.contains("010.")) {
      assertThatThrownBy(() -> meaning(CLEAN.replace(clean, typed)))
          .isInstanceOf(BadFile.class)
          .hasMessageContaining("can be octal or decimal");
    } else {
      assertThat(meaning(CLEAN.replace(clean, typed))).isEqualTo(meaning(CLEAN));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void withAByteOrderMarkAndAnyLineEnd(String charset) {
    String text = "\ufeff" + CLEAN.replace("small one", "kleines „Netz“ für Çetin, Сеть 网络");

    for (String end : List.of("\n", "\r\n", "\r")) {
      assertThat(meaning(text.replace("\n", end).getBytes(Charset.forName(charset))))
          .isEqualTo(meaning(CLEAN));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "windows-1252", "windows-1251", "GBK"})
  void anotherEncodingIsRefused(String charset) {
    byte[] bytes = CLEAN.replace("small one", "für Сеть").getBytes(Charset.forName(charset));

    assertThatThrownBy(() -> meaning(bytes)).hasMessageStartingWith("x.yaml:1:1: is not UTF-8;");
  }

  private static void assertRefused(String text, String message) {
    assertThatThrownBy(() -> meaning(text))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fabric: small | fabric: “small” | 2:1: U+201C LEFT DOUBLE QUOTATION MARK",
        "fabric: small | fabric：small | 2:1: U+FF1A FULLWIDTH COLON",
        "'  members' | '\u00a0 members' | 15:1: U+00A0 NO-BREAK SPACE",
        "members | mem\u200bbers | 15:1: U+200B ZERO WIDTH SPACE",
        "- between | – between | 9:1: U+2013 EN DASH",
        "'  members' | '\tmembers' | a tab",
        "fabric: small | ```yaml | a Markdown code fence",
        "'members: ' | 'members = ' | 15:3: found",
        "latency: 80us | latency:80us | not YAML",
      })
  void whatWasPastedOrMistypedIsRefusedWithItsCause(String clean, String typed, String cause) {
    assertRefused(CLEAN.replace(clean, typed), cause);
  }

  @Test
  void anAddressThatNoHostHereCanHave() {
    assertThatThrownBy(() -> meaning(CLEAN.replace("10.0.0.9", "fe80::1")))
        .hasMessageContaining("is an IPv6 address, but hosts use IPv4");
    assertThatThrownBy(() -> meaning(CLEAN.replace("10.0.0.9", "10.0.0.0/24")))
        .hasMessageContaining("is a network or broadcast address");
  }

  @Test
  void faultsToo() {
    Fabric fabric = FabricFile.parse(new TextFile("x.yaml", CLEAN));
    String clean = "faults:\n  - {at: 90s, crash: S1, for: 1h}\n";
    String typed = "faults:\r\n - {at: 1m30s, crash: S1, for: 60 Minutes}";

    assertThat(
            FaultFile.parse(TextFile.of("y.yaml", typed.getBytes(StandardCharsets.UTF_16)), fabric))
        .isEqualTo(FaultFile.parse(new TextFile("y.yaml", clean), fabric));
  }

  private static final String FLOWS =
      """
      # S1
      cookie=0x10,table=0,n_packets=3,n_bytes=126,priority=300,arp,in_port=2,actions=run_code:8,IN_PORT
      # S2
      cookie=0x13,table=2,n_packets=0,n_bytes=0,priority=100,ip,actions=output:1
      """;

  private List<SwitchTally> flows(String text, Charset charset) throws IOException {
    Files.write(temp.resolve(FlowsFile.NAME), text.getBytes(charset));
    return FlowsFile.read(temp, Set.of("S1", "S2"));
  }

  private List<SwitchTally> flows(String text) throws IOException {
    return flows(text, StandardCharsets.UTF_8);
  }

  @Test
  void countedFlowsToo() throws IOException {
    List<SwitchTally> clean = flows(FLOWS);
    assertThat(clean).extracting(SwitchTally::switchName).containsExactly("S1", "S2");
    String dumped =
        FLOWS
            .replace("cookie=", " cookie=")
            .replace("table=", "duration=1.5s, table=")
            .replace(",n_", ", n_")
            .replace(",priority", ", idle_age=1, priority")
            .replace(",actions", " actions")
            .replace("# S1\n", "# S1\nNXST_FLOW reply (xid=0x4):\n");

    for (String typed :
        List.of(
            dumped,
            FLOWS.replace("\n", " \t\r\n"),
            FLOWS.replace("\n", "\u00a0\n\n"),
            FLOWS.replace("\n", "\u200b\n\f"),
            FLOWS.replace("# ", "\t#\u00a0"),
            "# Flows of Monday\n" + FLOWS,
            "# Monday\n" + FLOWS.replace("# S2", "#later\n# S2"),
            "```text\n" + FLOWS + "```\n",
            FLOWS.strip())) {
      assertThat(flows(typed)).as(typed).isEqualTo(clean);
    }
    assertThat(flows(FLOWS, StandardCharsets.UTF_16)).isEqualTo(clean);
  }

  @Test
  void countedFlowsOfNobody() {
    assertThatThrownBy(() -> flows(FLOWS.replaceFirst("# S1\n", "")))
        .hasMessageContaining("flows.txt:1:1: this flow belongs to no switch");
    assertThatThrownBy(() -> flows("\n")).hasMessageContaining("names no switch");
  }
}
