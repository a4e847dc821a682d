package io.quorate.fabric;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is said in code is what a file says: the same fabric, and the same complaints. */
final class FabricBuilderTest {

  /**
   * One thing that may be said, in both ways.
   *
   * @param table the table of the file that it belongs to
   */
  record Said(String table, String inFile, Consumer<Draft> inCode) {
    @Override
    public String toString() {
      return table + " " + inFile;
    }
  }

  private static Said fabric(String inFile, Consumer<FabricBuilder> inCode) {
    return new Said("fabric", inFile, part -> inCode.accept((FabricBuilder) part));
  }

  private static Said host(String inFile, Consumer<HostBuilder> inCode) {
    return new Said("host", inFile, part -> inCode.accept((HostBuilder) part));
  }

  private static Said link(String inFile, Consumer<LinkBuilder> inCode) {
    return new Said("link", inFile, part -> inCode.accept((LinkBuilder) part));
  }

  private static Said group(String inFile, Consumer<PaxosGroupBuilder> inCode) {
    return new Said("group", inFile, part -> inCode.accept((PaxosGroupBuilder) part));
  }

  private static Said service(String inFile, Consumer<PaxosGroupBuilder> inCode) {
    return new Said("service", inFile, part -> inCode.accept((PaxosGroupBuilder) part));
  }

  private static final List<Said> RIGHT =
      List.of(
          fabric("mtu: 9000", all -> all.mtuBytes(9_000)),
          fabric(
              "flows: ['add-flow S1 actions=drop']", all -> all.flow("add-flow S1 actions=drop")),
          host("ip: 10.1.2.3", host -> host.ip("10.1.2.3")),
          host("mac: '02:00:00:00:00:07'", host -> host.mac("02:00:00:00:00:07")),
          host("group: 1", host -> host.group(1)),
          host("latency: 3us", host -> host.latency(Duration.ofNanos(3_000))),
          host("bandwidth: unlimited", host -> host.bitsPerSecond(0)),
          link("name: wire", link -> link.name("wire")),
          link("backup: yes", LinkBuilder::backup),
          link(
              "latency: 1ms..2ms", link -> link.latency(new Latency.Uniform(1_000_000, 2_000_000))),
          link("queue: 7 frames", link -> link.queueFrames(7)),
          link("loss: 0.5%", link -> link.loss(0.005)),
          group("leader: S2", group -> group.leader("S2")),
          group("backup: S3", group -> group.backup("S3")),
          group("tick: 2ms", group -> group.tick(Duration.ofMillis(2))),
          group("heartbeat: 20", group -> group.heartbeatTicks(20)),
          group("retransmit: 9", group -> group.retransmitTicks(9)),
          group("window: 100", group -> group.windowSlots(100)),
          group("phase1: 3", group -> group.phase1(3)),
          group("sessions: 5", group -> group.sessionsMax(5)),
          group("in-flight: 8", group -> group.inFlightSlots(8)),
          group("batch: 4", group -> group.batchValues(4)),
          service("port: 53", group -> group.servicePort(53)),
          service("agree: 1", group -> group.agree(1)),
          service("ip: 10.0.0.9", group -> group.serviceIp("10.0.0.9")));

  private static final List<Said> WRONG =
      List.of(
          fabric("mtu: 1", all -> all.mtuBytes(1)),
          fabric("flows: ['']", all -> all.flow("")),
          host("ip: 300.1.2.3", host -> host.ip("300.1.2.3")),
          host("mac: none", host -> host.mac("none")),
          host("group: 9", host -> host.group(9)),
          link("name: \" S\"", link -> link.name(" S")),
          link("latency: 61s", link -> link.latency(Duration.ofSeconds(61))),
          link("latency: -5ns", link -> link.latency(Duration.ofNanos(-5))),
          link("bandwidth: -1bit/s", link -> link.bitsPerSecond(-1)),
          link("latency: 2ms..1ms", link -> link.latency(ofMillis(2), ofMillis(1))),
          link("queue: 0", link -> link.queueFrames(0)),
          link("loss: 200%", link -> link.loss(2)),
          link("loss: NaN", link -> link.loss(Double.NaN)),
          link("loss: -0.5", link -> link.loss(-0.5)),
          group("group: 65536", group -> group.id(65_536)),
          group("leader: S4", group -> group.leader("S4")),
          group("leader: WAN0", group -> group.leader("WAN0")),
          group("backup: S1", group -> group.backup("S1")),
          group("standby: [WAN0]", group -> group.standby("WAN0")),
          group("learners: [S1, S2, S3]", group -> group.learners("S1", "S2", "S3")),
          group("tick: 0s", group -> group.tick(Duration.ZERO)),
          group("heartbeat: 0", group -> group.heartbeatTicks(0)),
          group("election: 10..20", group -> group.electionTicks(10, 20)),
          group("election: 60..50", group -> group.electionTicks(60, 50)),
          group("window: -1", group -> group.windowSlots(-1)),
          group("phase2: 4", group -> group.phase2(4)),
          group("batch: 2000", group -> group.batchValues(2_000)),
          group("reads: index", group -> group.reads(Reads.Path.INDEX)),
          service("port: 0", group -> group.servicePort(0)),
          service("agree: 2", group -> group.agree(2)),
          service(
              "delivery: state_machine, agree: 1",
              group -> group.delivery(Service.Delivery.STATE_MACHINE).agree(1)));

  /** Each may be said or not: what is not said is the same in both, too. */
  @Property(tries = 150, seed = "20")
  void theSameIsSaidInCodeAsInAFile(@ForAll long seed) {
    Random random = new Random(seed);
    List<Said> said = RIGHT.stream().filter(_ -> random.nextInt(3) == 0).toList();

    assertThat(inCode(said)).isEqualTo(parse(inFile(said)));
  }

  /** Everything that a fabric has can be said. */
  @Property(tries = 100, seed = "20")
  void everyFabricCanBeBuilt(@ForAll long seed) {
    Fabric fabric = RandomFabric.of(seed);

    Fabric built = Rebuilt.of(fabric);

    assertThat(built).isEqualTo(fabric);
    assertThat(parse(FabricFile.write(built))).isEqualTo(built);
  }

  static List<Said> wrong() {
    return WRONG;
  }

  @ParameterizedTest
  @MethodSource("wrong")
  void whatIsWrongIsToldAsOfAFile(Said wrong) {
    BadFile ofFile = catchThrowableOfType(BadFile.class, () -> parse(inFile(List.of(wrong))));

    String told = ofFile.getMessage().replaceFirst("^small.yaml:\\d+:\\d+: ", "");
    assertThatThrownBy(() -> inCode(List.of(wrong)))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .message()
        .matches("FabricBuilderTest.java:\\d+: .*")
        .endsWith(": " + told);
  }

  @Test
  void theLineIsThatOfTheProgram() {
    int before = new Throwable().getStackTrace()[0].getLineNumber();
    FabricBuilder twice =
        Fabric.builder("twice") // before + 2
            .switches("WAN0", "S1")
            .clients("WAN0", "c1")
            .serviceHosts("S1", "c1")
            .group("S1");

    assertThatThrownBy(twice::build)
        .hasMessage(
            "FabricBuilderTest.java:%d: the name \"c1\" is already used on line %d; "
                    .formatted(before + 5, before + 4)
                + "give a switch or host a unique name");
  }

  /** The code that docs/files/fabric-file.md shows makes the fabric of the file that it shows. */
  @Test
  void thePageSaysOneFabricInBothWays() throws IOException {
    Fabric small =
        Fabric.builder("small")
            .switches("WAN0", "S1", "S2", "S3")
            .clients("WAN0", "c1", "c2")
            .serviceHosts("S1", "h1", "h2")
            .serviceHosts("S2", "h3", "h4")
            .serviceHosts("S3", "h5")
            .link(
                "WAN0",
                "S1",
                link -> link.latency(ofMillis(1), ofMillis(2)).bitsPerSecond(100_000_000))
            .link("S1", "S2", link -> link.latency(ofNanos(100_000)))
            .link("S2", "S3", link -> link.latency(ofNanos(100_000)))
            .link("S1", "S3", link -> link.latency(ofNanos(200_000)).backup())
            .group("S1", "S2", "S3")
            .build();

    Path root = Path.of(System.getProperty("quorate.root", ".."));
    String page = Files.readString(root.resolve("docs/files/fabric-file.md"));
    String itself =
        "libraries/fabric-description/src/test/java/io/quorate/fabric/FabricBuilderTest.java";

    assertThat(small).isEqualTo(parse(block("yaml", page)));
    assertThat(withoutSpaces(Files.readString(root.resolve(itself))))
        .contains(withoutSpaces(block("java", page)));
  }

  /** The page's first of a language. */
  private static String block(String language, String page) {
    String begin = "```" + language + "\n";
    int from = page.indexOf(begin) + begin.length();
    return page.substring(from, page.indexOf("```", from));
  }

  private static String withoutSpaces(String code) {
    return code.replaceAll("\\s+", "");
  }

  @Test
  void whatIsMissingIsNamed() {
    assertThatThrownBy(() -> Fabric.builder("empty").build())
        .hasMessageContaining("a fabric lacks \"switches\"; add, for example");
    assertThatThrownBy(() -> Fabric.builder("empty").switches("S1").clients("S1", "c1").build())
        .hasMessageContaining("the fabric lacks \"paxos\"");
  }

  @Test
  void portsWithOneNumberAreRefused() {
    FabricBuilder twice =
        Fabric.builder("ports")
            .switches("WAN0", "S2")
            .switchWithPorts("S1", new Switch.Port(3, "WAN0"), new Switch.Port(3, "S2"))
            .link("WAN0", "S1")
            .link("S1", "S2")
            .clients("WAN0", "c1")
            .serviceHosts("S1", "h1")
            .group("S1");

    assertThatThrownBy(twice::build).hasMessageContaining("key \"3\" appears twice");
  }

  @Test
  void severalGroupsHaveAServiceEach() {
    Fabric two =
        Fabric.builder("two")
            .switches("WAN0", "S1", "S2")
            .link("WAN0", "S1")
            .link("S1", "S2")
            .clients("WAN0", "c1")
            .serviceHosts("S1", "h1")
            .group(group -> group.id(1).members("S1", "S2").servicePort(53))
            .group(group -> group.id(2).members("S2").delivery(Service.Delivery.STATE_MACHINE))
            .build();

    assertThat(two.services())
        .extracting(each -> each.service().udpPort())
        .containsExactly(53, 7_000);
    assertThat(parse(FabricFile.write(two))).isEqualTo(two);
  }

  private static String inFile(List<Said> said) {
    return """
    fabric: small
    switches: [WAN0, S1, S2, S3]
    hosts:
      - {client: c1, on: WAN0}
      - {service-host: h1, on: S1%s}
    links:
      - {between: [WAN0, S1]}
      - {between: [S1, S2]%s}
      - {between: [S2, S3]}
    paxos: {members: [S1, S2, S3]%s}
    service: {%s}
    %s
    """
        .formatted(
            fields("host", ", ", said),
            fields("link", ", ", said),
            fields("group", ", ", said),
            fields("service", ", ", said).replaceFirst("^, ", ""),
            fields("fabric", "\n", said));
  }

  private static String fields(String table, String separator, List<Said> said) {
    StringBuilder fields = new StringBuilder();
    of(table, said).forEach(each -> fields.append(separator).append(each.inFile()));
    return fields.toString();
  }

  private static Fabric inCode(List<Said> said) {
    FabricBuilder fabric = Fabric.builder("small");
    say("fabric", said, fabric);
    return fabric
        .switches("WAN0", "S1", "S2", "S3")
        .clients("WAN0", "c1")
        .serviceHost("S1", "h1", host -> say("host", said, host))
        .link("WAN0", "S1")
        .link("S1", "S2", link -> say("link", said, link))
        .link("S2", "S3")
        .group(group -> {
          group.members("S1", "S2", "S3");
          say("group", said, group);
          say("service", said, group);
        })
        .build();
  }

  private static void say(String table, List<Said> said, Draft part) {
    of(table, said).forEach(each -> each.inCode().accept(part));
  }

  private static List<Said> of(String table, List<Said> said) {
    return said.stream().filter(each -> each.table().equals(table)).toList();
  }

  private static Fabric parse(String yaml) {
    return FabricFile.parse(TextFile.of("small.yaml", yaml.getBytes(StandardCharsets.UTF_8)));
  }
}
