package io.quorate.fabric.switchapp;

import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.apps.L3App;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.pipeline.PipelineSource;
import io.quorate.fabric.plan.FlowBook;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How settings are read, and how wrong ones are refused. */
final class AppConfigTest {

  private static List<Object> configs(PipelineSource source) {
    AppPipeline pipeline = SwitchApps.shipped().load(source);
    return pipeline.apps().stream()
        .<Object>map(app -> pipeline.named(app.name()).config())
        .toList();
  }

  @Test
  void settingsAreTypedAndHaveDefaults() {
    assertThat(
            configs(
                PipelineDesign.builder()
                    .app("L3", app -> app.setYaml("gateways", "[{address: 10.0.0.1/8}]"))))
        .containsExactly(
            new L3App.Config(
                List.of(
                    new L3App.Gateway(
                        new Prefix(new Ip(0x0a000001), 8), 0, Optional.empty(), false)),
                List.of(),
                100,
                true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [DHCP, VLAN] | DNAT | [ARP, L3] | "DHCP" gets frames before VLAN has tagged them
          [ARP, VLAN] | [DHCP, DNAT] | L3 | "ARP" gets frames before VLAN has tagged them
          VLAN | [DHCP, L3, DNAT] | ARP | let the gotos lead from DNAT to L3
          """)
  void anAppCannotComeBeforeOneWhoseWorkItNeeds(
      String first, String afterVlan, String afterL2, String message) {
    String text =
        campusWith("goto: VLAN", "goto: " + first)
            .replace("goto: [DHCP, DNAT]", "goto: " + afterVlan)
            .replace("goto: [ARP, L3]", "goto: " + afterL2);
    assertThatThrownBy(() -> new FlowBook(TestNetwork.parse(text)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }

  @Test
  void aListOfNumbersMayHoldRanges() {
    assertThat(configs(TestNetwork.parse(campusWith("[20]", "[20-22, 7, 30..31]")).apps()))
        .isEqualTo(
            configs(TestNetwork.parse(campusWith("[20]", "[20, 21, 22, 7, 30, 31]")).apps()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          600s | 10 min
          errors-per-second | Errors_Per_Second
          server: 10.0.1.1/24 | server: 10.0.1.1/255.255.255.0
          100-10 | 100 - 10
          100-10 | 100..10
          100-10 | 100 to 10
          100-10.0.1.102 | 100-102
          protocol: udp | protocol: UDP
          [20] | "20"
          """)
  void otherSpellingsReadTheSame(String clean, String typed) {
    assertThat(configs(TestNetwork.parse(campusWith(clean, typed)).apps()))
        .isEqualTo(configs(TestNetwork.parse(CAMPUS).apps()));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          guest: 30 | guest: 4095 | 19 | from 1 to 4094
          guest: 30 | guets: 30 | 15 | there is no port "guets"; did you mean "guest"?
          {trunk: [20]} | {guest: [20]} | 15 | port A:guest is listed twice
          [20] | [20-4095] | 20 | from 1 to 4094
          [20] | [29-20] | 20 | descending order
          lease: 600s | lease: 600 | 25 | has no unit
          lease: 600s | laese: 600s | 25 | did you mean "lease"?
          -10.0.1.102 | -10.0.1.255 | 27 | 10.0.1.255 is not a host's address in 10.0.1.0/24
          -10.0.1.102 | -10.0.1.2 | 27 | write the lowest, then the highest
          protocol: udp | protocol: sctp | 32 | unknown protocol "sctp"
          100:53 | 100 | 32 | is not an address with a port
          100:53 | 12:53 | 28 | is the address of host b2
          2.1/24, vlan: 20 | 2.1/24 | 35 | has no "vlan"
          2.1/24, vlan: 20 | 2.1/24, vlan: 21 | 35 | which no port carries
          2.1/24, | 2.1, | 40 | is not an address with a prefix length
          2.1/24, | 2.1/16, | 39 | overlaps another
          via: 10.0.2.12 | via: 10.0.7.1 | 39 | is not a neighbour
          2.1/24, vlan: 20 | 2.1/24, vlan: 10, tenant: red | 39 | of different tenants share a VLAN
          via: 10.0.2.12 | via: 10.0.2.12, tenant: red | 39 | a gateway of tenant "red"
          protocol: udp | tenant: red | 28 | with a gateway of tenant "red"
          1.1/24, vlan: 10} | 1.1/24, vlan: 10, snat: yes} | 35 | hosts on A and B and C; source NAT needs
          vlan: 10, range | vlan: 10, mtu: 67, range | 27 | from 68 to 65535
          vlan: 10, range | vlan: 10, domain: a b, range | 27 | is not a domain
          vlan: 10, range | vlan: 10, reservations: {laptop: 10.0.2.9}, range | 27 | not a host's address in 10.0.1.0/24
          vlan: 10, range | vlan: 10, reservations: {laptop: 10.0.1.11}, range | 21 | but is in use
          vlan: 10, range | vlan: 10, reservations: {lapton: 10.0.1.9}, range | 21 | did you mean "laptop"?
          vlan: 10, range | vlan: 10, reservations: {a1: 10.0.1.9}, range | 21 | a1 does not use DHCP
          vlan: 10, range | vlan: 20, range | 21 | give both the same VLAN
              ARP: {table | ARP: {kind: VLAN, table | 21 | no app answers ARP for 10.0.1.1
              lookup: L2 | terminates: yes | 35 | add that app to its "lookup"
          classifier: {table | classifier: {kind: ordering, table | 14 | the fabric has no Paxos group
          """)
  void aWrongSettingIsNamedWithItsLine(String right, String wrong, int line, String message) {
    assertThatThrownBy(() -> new FlowBook(TestNetwork.parse(campusWith(right, wrong))))
        .isInstanceOf(BadFile.class)
        .hasMessageStartingWith("x.yaml:" + line + ":")
        .hasMessageContaining(message);
  }
}
