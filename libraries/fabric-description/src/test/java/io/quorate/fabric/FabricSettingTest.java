package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.paxos.Durability;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FabricSettingTest {

  private static final String FILE =
      """
      fabric: pod
      switches: [E, A, B, C]
      hosts:
        - {clients: [c1, c2], on: E}
        - {service-host: h1, on: A, latency: &near 7us}
        - {service-host: h2, on: B, latency: *near}
        - {service-host: h3, on: C}
      links: [{between: [E, A]}, {between: [A, B]}, {between: [A, B]}, {between: [A, C]}]
      paxos: {members: [A, B, C], learners: C, In_Flight: 8, disk: {sync: 1ms}}
      """;

  private static Fabric read(String... settings) {
    return FabricSetting.read(
        new TextFile("pod.yaml", FILE), Stream.of(settings).map(FabricSetting::parse).toList());
  }

  private static Fabric edited(String old, String replacement) {
    assertThat(FILE).contains(old);
    return FabricFile.parse(new TextFile("pod.yaml", FILE.replace(old, replacement)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          paxos.leader=B                 | learners: C       | learners: C, leader: B
          paxos.in-flight=2              | In_Flight: 8      | in-flight: 2
          paxos.disk.sync = 1us..2us     | sync: 1ms         | sync: 1us..2us
          paxos.members=[B, A, C]        | members: [A, B, C]| members: [B, A, C]
          service.port=99                | paxos:            | 'service: {port: 99}\npaxos:'
          links.A-C.loss=1%              | [A, C]}           | [A, C], loss: 1%}
          links.C-A.loss=1%              | [A, C]}           | [A, C], loss: 1%}
          links.A-B.2.queue=3            | B]}, {between: [A, C | B], queue: 3}, {between: [A, C
          links.loss=1%                  | ]}                | ], loss: 1%}
          hosts.h2.latency=9us           | *near             | 9us
          """)
  void aSettingDoesWhatAnEditOfTheFileDoes(String setting, String old, String replacement) {
    assertThat(read(setting)).isEqualTo(edited(old, replacement)).isNotEqualTo(read());
  }

  @Test
  void aValueThatHasAnAnchorChangesInOnePlace() {
    assertThat(read("hosts.h1.latency=9us"))
        .isEqualTo(
            edited(
                "&near 7us}\n  - {service-host: h2, on: B, latency: *near",
                "9us}\n  - {service-host: h2, on: B, latency: 7us"));
  }

  @Test
  void aNumberOfMembersKeepsTheFirstOnesAndTheirHosts() {
    Fabric two = read("paxos.members=2");
    assertThat(two.group().members()).containsExactly("A", "B");
    assertThat(two.group().roles()).isEqualTo(Roles.ALL);
    assertThat(two.hosts()).extracting(Host::name).containsExactly("c1", "c2", "h1", "h2");
    assertThat(two.switches()).hasSize(4);
  }

  @Test
  void volatileMembersLoseTheirDisks() {
    Fabric fabric = read("paxos.members=[A,B,C,E]", "paxos.durability=volatile");
    assertThat(fabric.group().durability()).isEqualTo(Durability.VOLATILE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          links.los=1%       | links.los=1%: unknown key "los" in a link; did you mean "loss"?
          paxos.leeder=B     | did you mean "leader"?
          links.B-E.loss=1%  | nothing under links is called "B-E"
          hosts.c1.loss=1%   | c1 shares its entry with other hosts
          links=1            | names no key
          paxos.members=4    | the file lists 3 members
          paxos.tick=soon    | paxos.tick=soon:
          fabric.name=x      | the file has a single value
          mtu=[              | the value is not YAML
          mtu                | is not of the form KEY=VALUE
          mtu=               | is not of the form KEY=VALUE
          """)
  void aMistakeNamesTheSetting(String setting, String message) {
    assertThatThrownBy(() -> read(setting))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }

  @Test
  void randomSettingsGiveAFabricOrAMessage() {
    List<String> keys =
        List.of(
            "paxos",
            "links",
            "hosts",
            "members",
            "on",
            "A-B",
            "h1",
            "latency",
            "disk",
            "durability",
            "switches",
            "between");
    List<String> values =
        List.of(
            "1",
            "2",
            "0",
            "A",
            "[A]",
            "[]",
            "{}",
            "[[A]]",
            "{members: A}",
            "[{members: [A]}]",
            "volatile",
            "1us",
            "~",
            "''",
            "&a [*a]",
            "{on: }");
    Random random = new Random(1);
    int accepted = 0;
    for (int round = 0; round < 2_000; round++) {
      String[] settings = new String[1 + random.nextInt(2)];
      for (int at = 0; at < settings.length; at++) {
        String key = keys.get(random.nextInt(3));
        for (int more = random.nextInt(3); more > 0; more--) {
          key += "." + keys.get(random.nextInt(keys.size()));
        }
        settings[at] = key + "=" + values.get(random.nextInt(values.size()));
      }
      try {
        var _ = read(settings);
        accepted++;
      } catch (BadFile refused) {
        assertThat(refused.getMessage()).doesNotContain("\n");
      } catch (RuntimeException e) {
        throw new AssertionError(List.of(settings).toString(), e);
      }
    }
    assertThat(accepted).isPositive();
  }
}
