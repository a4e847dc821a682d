package io.quorate.fabric.switchapp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.pipeline.PipelineDesign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds the examples of docs/built-on/switch-apps.md into a jar and runs them. */
final class SwitchAppsPageTest {

  @TempDir private static Path directory;

  private static List<String> blocks(String language) throws IOException {
    String page = Files.readString(TestFabrics.root().resolve("docs/built-on/switch-apps.md"));
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static void tool(String name, Object... arguments) {
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }

  @BeforeAll
  static void buildTheJar() throws IOException {
    Path classes = directory.resolve("classes");
    tool(
        "javac",
        "-proc:none",
        "-cp",
        System.getProperty("java.class.path"),
        "-d",
        classes,
        Files.writeString(directory.resolve("Quarantine.java"), blocks("java").getFirst()),
        Files.writeString(directory.resolve("Tripwire.java"), blocks("java").getLast()));
    tool("jar", "cf", directory.resolve("unlisted.jar"), "-C", classes, ".");
    Path services =
        Files.createDirectories(classes.resolve("META-INF/services"))
            .resolve(SwitchApp.class.getName());
    Files.writeString(services, "Quarantine\nTripwire\n");
    tool("jar", "cf", directory.resolve("apps.jar"), "-C", classes, ".");
    Files.writeString(services, "Misspelt\n");
  }

  private static TestNetwork start(String text) throws IOException {
    Fabric fabric = FabricFile.read(Files.writeString(directory.resolve("office.yaml"), text));
    return new TestNetwork(FabricFile.write(fabric));
  }

  @Test
  void quarantineLetsOnlyDnsThrough() throws IOException {
    TestNetwork net = start(blocks("yaml").getFirst());
    assertThat(net.unicast("dns", "h2")).contains("h2");
    assertThat(net.unicast("h1", "dns")).isEmpty();
    assertThat(net.send("h1", net.udp("h1", net.mac("dns"), "dns", 53))).containsExactly("dns");
  }

  @Test
  void quarantineFollowsALease() throws IOException {
    TestNetwork net =
        start(
            TestNetwork.campusWithApp(
                "Quarantine", "jar: apps.jar, config: {hosts: laptop, dnsPort: 53}"));
    int leased = net.ip("10.0.1.102");
    long mac = net.mac("laptop");
    byte[] datagram = Udp.frame(net.mac("a1"), mac, leased, net.ip("a1"), 9, 9, new byte[0]);
    assertThat(net.send("laptop", datagram)).contains("a1");
    net.send(
        "laptop",
        Udp.frame(
            MacAddress.BROADCAST,
            mac,
            leased,
            -1,
            68,
            67,
            Dhcp.of(Dhcp.REQUEST, 1, mac).withClientIp(leased).encode()));
    assertThat(net.send("laptop", datagram)).isEmpty();
  }

  @Test
  void anAppMaySkipTheNextAndAMissingGotoShowsBeforeAnyLease() throws IOException {
    String text =
        TestNetwork.campusWithApp(
                    "Quarantine", "jar: apps.jar, config: {hosts: laptop, dnsPort: 53}")
                .replace("table: 14", "table: 13")
                .replace("table: 15, goto: L2", "goto: [Tripwire]")
            + "  Tripwire: {jar: apps.jar, goto: L2, config: {port: 53}}\n";
    assertThatThrownBy(() -> start(text)).hasMessageContaining("it sends packets to \"L2\"");

    TestNetwork net =
        start(text.replace("[Tripwire]", "[Tripwire, L2]").replace("hosts: laptop", "hosts: a1"));
    assertThat(net.send("a1", net.udp("a1", net.mac("c1"), "c1", 53))).contains("c1");
    assertThat(net.send("b1", net.udp("b1", net.mac("c1"), "c1", 53))).isEmpty();
  }

  @Test
  void tripwireBlocksForAWhile() throws IOException {
    TestNetwork net =
        start(TestNetwork.campusWithApp("Tripwire", "jar: apps.jar, config: {port: 69}"));
    net.send("a1", net.udp("a1", net.mac("b1"), "b1", 69));
    assertThat(net.warnings).containsExactly("app \"Tripwire\": blocked a1");
    net.pass(599);
    assertThat(net.unicast("a1", "b1")).isEmpty();
    net.pass(1);
    assertThat(net.unicast("a1", "b1")).contains("b1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apps.jar | gone.jar | cannot read
          apps.jar | unlisted.jar | is not a jar that lists apps
          apps.jar | office.yaml | is not a jar that lists apps
          apps.jar | classes | Provider Misspelt not found
          jar: apps.jar | table: 5 | add its "kind:" or "jar:"
          Quarantine | Quarantin | did you mean "Quarantine"?
          dns-port | dns-prot | did you mean "dns-port"?
          , dns-port: 53 | '' | lacks "dns-port"
          [h1], | [dsn], | there is no host "dsn"
          dns-port: 53 | dns-port: 70000 | entry 'priority=200,udp,
          goto: Quarantine | goto: [L2, Quarantine] | "Quarantine" would get no packets
          """)
  void aMistakeIsNamedWithItsLine(String right, String wrong, String message) {
    assertThatThrownBy(() -> start(blocks("yaml").getFirst().replace(right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageMatching("x.yaml:\\d+:\\d+: .*")
        .hasMessageContaining(message);
  }

  @Test
  void everyAppThatShipsIsListedAndDescribed() throws IOException, ReflectiveOperationException {
    String page = Files.readString(TestFabrics.root().resolve("docs/files/pipeline.md"));
    try (Stream<Path> files =
        Files.list(
            TestFabrics.root()
                .resolve("libraries/switch-apps/src/main/java/io/quorate/fabric/apps"))) {
      List<String> names =
          files
              .map(file -> String.valueOf(file.getFileName()))
              .filter(name -> name.endsWith("App.java"))
              .toList();
      assertThat(names).isNotEmpty();
      for (String name : names) {
        Class<?> type = Class.forName("io.quorate.fabric.apps." + name.replace(".java", ""));
        String kind = ((SwitchApp<?>) type.getConstructor().newInstance()).names().getFirst();
        PipelineDesign design =
            PipelineDesign.builder().app("it", app -> app.kind(kind).goTo("L2")).app("L2").design();
        assertThat(SwitchApps.shipped().load(design).code(design.app("it"))).isInstanceOf(type);
        assertThat(page).contains("### " + kind + "\n");
      }
    }
  }
}
