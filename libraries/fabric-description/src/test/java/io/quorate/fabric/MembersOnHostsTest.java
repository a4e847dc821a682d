package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class MembersOnHostsTest {

  private static final String TEXT =
      """
      fabric: f
      cost: {member: 1us, host: {receive: 2us, send: 3us}, execute: 4us, hop: 5us, link: 6us}
      switches: [A, B]
      paxos: {members: [A, h1, h2, h3, lone], leader: h1}
      hosts:
        - {client: c1, on: A}
        - {service-hosts: [h1, h2, h3], on: B, latency: 50us}
        - {host: lone, on: B}
      links:
        - {between: [A, B]}
      """;

  private static Fabric read(String text, String... settings) {
    return FabricSetting.read(
        new TextFile("f.yaml", text), Stream.of(settings).map(FabricSetting::parse).toList());
  }

  @Test
  void aServiceHostRunsAMemberAndAServerAndAnOrdinaryHostOnlyAMember() {
    Fabric fabric = read(TEXT);

    assertThat(MemberHost.in(fabric))
        .extracting(MemberHost::name)
        .containsExactly("h1", "h2", "h3", "lone");
    assertThat(fabric.hosts())
        .extracting(Host::name)
        .containsExactly("c1", "h1-server", "h2-server", "h3-server");
    assertThat(fabric.host("h2-server").attachedTo()).isEqualTo("h2");
    assertThat(fabric.hasNetwork()).isFalse();
  }

  @Test
  void eachMemberPaysTheCostOfItsPlace() {
    Fabric fabric = read(TEXT);

    assertThat(Costs.ofMember(fabric, fabric.switches().getFirst()))
        .isEqualTo(new Costs.PerMessage(1_000, 0));
    assertThat(Costs.ofMember(fabric, fabric.switches().getLast()))
        .isEqualTo(new Costs.PerMessage(2_000, 3_000));
  }

  @ParameterizedTest
  @EnumSource(names = {"SWITCHES", "HOSTS", "UNREPLICATED"})
  void itReadsBackEqualAndAMemberStaysOnItsHost(Baseline baseline) {
    Fabric fabric = baseline.of(read(TEXT));

    assertThat(fabric.group().leader()).isEqualTo("h1");
    assertThat(ShippedFabricsTest.readBack(fabric)).isEqualTo(fabric);
  }

  @Test
  void aNumberOfMembersCountsTheHostsAndRemovesTheOtherServers() {
    Fabric fabric = read(TEXT, "paxos.members=2");

    assertThat(fabric.group().members()).containsExactly("A", "h1", "h2");
    assertThat(fabric.hosts()).filteredOn(fabric::serves).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "h3, lone]    | h3, c1]           | \"c1\" is a client",
        "lone, on: B  | lone, on: [A, B]  | \"lone\" has two links",
        "h3, lone]    | lone]             | service host \"h3\" is on B, which is not a member",
        "client: c1   | client: h1-server | \"h1-server\", which is taken",
        "send: 3us    | sent: 3us         | send"
      })
  void aMistakeIsNamed(String right, String wrong, String message) {
    assertThatThrownBy(() -> read(TEXT.replace(right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }
}
