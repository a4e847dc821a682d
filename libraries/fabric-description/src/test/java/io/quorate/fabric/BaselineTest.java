package io.quorate.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.paxos.Durability;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a baseline makes of a fabric, and how costs travel with it. */
final class BaselineTest {

  private static final String TEXT =
      """
      fabric: f
      cost: {member: 10us, host: 20us}
      switches: [W, {name: A, ports: {7: {to: h1, name: first}}}, B, C, D]
      paxos: {members: [A, B, C, D], leader: B, backup: A, standby: [D], batch: 8}
      service: {agree: 2}
      hosts:
        - {client: c1, on: W}
        - {service-host: h1, on: A, latency: 50us, loss: 10%}
        - {service-host: h2, on: A, latency: 10us..30us, bandwidth: 10Mbit/s, loss: 10%}
        - {service-host: h3, on: B, latency: 70us}
      links:
        - {between: [W, A]}
        - {between: [A, B]}
        - {between: [B, C], name: far}
        - {between: [C, D]}
        - {between: [A, C], backup: yes}
      """;

  private static final Fabric FABRIC = parse(TEXT);

  private static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("f.yaml", text));
  }

  private static Link link(Fabric fabric, String name) {
    return fabric.links().stream().filter(e -> e.name().equals(name)).findFirst().orElseThrow();
  }

  @Test
  void eachMemberMovesToAHostAndKeepsItsRole() {
    Fabric hosts = Baseline.HOSTS.of(FABRIC);

    assertThat(hosts.group()).isEqualTo(FABRIC.group().moved(each -> each + "-host"));
    assertThat(hosts.group().roles().standby()).containsExactly("D-host");
    assertThat(hosts.switchLinks()).containsAll(FABRIC.switchLinks());
    assertThat(MemberHost.in(hosts))
        .filteredOn(MemberHost::hasDefaultLink)
        .extracting(MemberHost::switchName)
        .containsExactly("C", "D");
  }

  @Test
  void aMembersHostTakesOverTheLinkAndThePortOfTheFirstServiceHost() {
    Fabric hosts = Baseline.HOSTS.of(FABRIC);

    assertThat(link(hosts, "h1-A"))
        .extracting(Link::a, Link::b, Link::latency, Link::loss)
        .containsExactly("A-host", "A", new Latency.Constant(50_000), 0.1);
    assertThat(hosts.switches().get(1).ports()).contains(new Switch.Port(7, "first", "A-host"));
    assertThat(link(hosts, "h1-A-host").latency()).isEqualTo(new Latency.Constant(0));
  }

  @Test
  void aFurtherServerIsAsFarAsByWayOfTheSwitch() {
    assertThat(link(Baseline.HOSTS.of(FABRIC), "h2-A"))
        .extracting(Link::b, Link::latency, Link::bitsPerSecond, Link::loss)
        .containsExactly("A-host", new Latency.Uniform(60_000, 80_000), 10_000_000L, 0.19);
  }

  @Test
  void anUnreplicatedServiceHasOneServerAndNoDisk() {
    Fabric alone = Baseline.UNREPLICATED.of(FABRIC);

    assertThat(alone.group().members()).containsExactly("B-host");
    assertThat(alone.group().durability()).isEqualTo(Durability.VOLATILE);
    assertThat(alone.group().limits()).isEqualTo(FABRIC.group().limits());
    assertThat(alone.hosts()).filteredOn(alone::serves).extracting(Host::name).containsOnly("h3");
  }

  @Test
  void aMovedMemberPaysTheHostsCostOrElseTheMembers() {
    Fabric memberOnly = FABRIC.withCosts(new Costs(10_000, 0));

    assertThat(leadersCostNs(FABRIC)).isEqualTo(10_000);
    assertThat(leadersCostNs(Baseline.HOSTS.of(FABRIC))).isEqualTo(20_000);
    assertThat(leadersCostNs(Baseline.HOSTS.of(memberOnly))).isEqualTo(10_000);
    assertThat(leadersCostNs(Baseline.UNREPLICATED.of(FABRIC))).isEqualTo(20_000);
    assertThat(leadersCostNs(Baseline.UNREPLICATED_SWITCH.of(FABRIC))).isEqualTo(10_000);
  }

  private static long leadersCostNs(Fabric fabric) {
    return fabric.switches().stream()
        .filter(each -> each.name().equals(fabric.group().leader()))
        .mapToLong(each -> Costs.ofMember(fabric, each).receiveNs())
        .sum();
  }

  @Test
  void aBaselineThatRelease080HasSavedHasItsMembersOnHosts() {
    Fabric hosts = Baseline.HOSTS.of(FABRIC);

    assertThat(parse(FabricFile.write(hosts).replace(", host: yes", ""))).isEqualTo(hosts);
  }

  @Test
  void aNameThatIsTakenGetsANumber() {
    Fabric taken = parse(TEXT.replace("client: c1,", "client: a-host,"));

    assertThat(Baseline.HOSTS.of(taken).group().members()).startsWith("A-host2");
  }

  @ParameterizedTest
  @EnumSource(Baseline.class)
  void anyFabricCanBeRewrittenAndReadsBackEqual(Baseline baseline) {
    for (long seed = 0; seed < 40; seed++) {
      Fabric near = withShortLinks(RandomFabric.of(seed));
      Fabric rewritten = baseline.of(near.withCosts(new Costs(seed, 2 * seed)));

      assertThat(rewritten.baseline()).isEqualTo(baseline);
      assertThat(ShippedFabricsTest.readBack(rewritten)).as("seed " + seed).isEqualTo(rewritten);
      assertThat(baseline.of(rewritten)).isSameAs(rewritten);
    }
  }

  /** Two random latencies in a row may exceed the longest that a link may have. */
  private static Fabric withShortLinks(Fabric fabric) {
    return parse(FabricFile.write(fabric).replaceAll("(?m)^    latency: .*", "    latency: 1us"));
  }

  @Test
  void whatCannotBeRewrittenIsRefused() {
    Fabric plain = parse("{fabric: p, switches: [A], hosts: [{host: h, on: A}]}");

    assertThatThrownBy(() -> Baseline.HOSTS.of(plain))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("p is a plain network");
    assertThatThrownBy(() -> Baseline.SWITCHES.of(Baseline.HOSTS.of(FABRIC)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("f is already rewritten as hosts");
  }

  @Test
  void copiesOfAFabricKeepItsCostsAndItsBaseline() {
    Fabric hosts = Baseline.HOSTS.of(FABRIC);
    List<Fabric> copies =
        List.of(
            hosts.perService().getFirst(),
            hosts.renumbered(1, 1),
            hosts.withFlows(List.of()),
            hosts.with(hosts.group(), hosts.mtuBytes()),
            hosts.with(hosts.pipeline()));

    assertThat(copies).containsOnly(hosts);
    assertThat(hosts.withCosts(Costs.NONE)).isNotEqualTo(hosts);
  }

  @Test
  void aBuilderGivesCostsAndAFileNamesThemOnlyIfThereAreAny() {
    FabricBuilder builder =
        Fabric.builder("b").switches("A").clients("A", "c").serviceHosts("A", "h").group("A");
    assertThat(FabricFile.write(builder.build())).doesNotContain("cost", "rewritten");

    Fabric costly = builder.cost(Duration.ofNanos(1_500), Duration.ZERO).build();

    assertThat(costly.costs()).isEqualTo(new Costs(1_500, 0));
    assertThat(FabricFile.write(costly)).contains("cost: {member: 1.5us, host: 0s}");
  }
}
