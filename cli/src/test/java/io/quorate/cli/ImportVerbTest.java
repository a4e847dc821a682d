package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImportVerbTest {

  private static final Path EUROPE = Invocation.ROOT.resolve("examples/experiments/europe.graphml");

  private static final String P4 =
      """
      {"hosts": {"h1": {}, "h2": {}}, "switches": {"s1": {}, "s2": {}},
       "links": [["h1", "s1-p1"], ["s2-p1", "h2", "250"], ["s1-p2", "s2-p2", 0.806374975652, 0.5]]}
      """;

  @TempDir private Path temp = Path.of("");

  private Path out() {
    return temp.resolve("out.yaml");
  }

  private Invocation call(Object... words) {
    return Invocation.of(
        Stream.concat(Stream.of("import", "--out", out()), Stream.of(words)).toArray());
  }

  private Fabric imported(Object... words) {
    Invocation call = call(words);
    assertThat(call.exitCode()).as(call.err()).isZero();
    return FabricFile.read(out());
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(temp.resolve(name), text);
  }

  /** The example, with further nodes and edges. */
  private Path europeWith(String more) throws IOException {
    return file("more.graphml", Files.readString(EUROPE).replace("</graph>", more + "</graph>"));
  }

  private static Link link(Fabric fabric, String name) {
    return fabric.links().stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
  }

  /**
   * From Frankfurt, the client's city, the way is 3,189 µs to London, 2,389 to Paris, 1,524 to
   * Zürich and 7,652 to Madrid. London to Paris is 1,717 µs, for 343 km. A request waits until
   * three members have each had three votes, and their replies have come.
   */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"Frankfurt am Main, 7.295", "London, 11.156", "Zürich, 9.426"})
  void theLatencyForALeaderIsThatOfTheMap(String leader, double linksMs) throws IOException {
    assertThat(link(imported(EUROPE, "--switches=all"), "London-Paris").latency().minNs())
        .isEqualTo(1_717_000);

    Invocation run =
        Invocation.of(
            "run",
            out(),
            "--set=paxos.leader=" + leader,
            "--set=paxos.durability=volatile",
            "--workload=kv:clients=1",
            "--duration=500ms",
            "--no-out");

    assertThat(Double.parseDouble(run.field("latency").split(" ", 3)[1]))
        .isCloseTo(linksMs + 4 * 0.020, within(0.015));
    assertThat(run.field("elections")).startsWith("0 won");
  }

  @Test
  void eachRuleIsAppliedAndStated() throws IOException {
    Fabric fabric =
        imported(
            europeWith(
                """
                <node id="5"><data key="name">Paris</data></node><node id="island"/>
                <edge source="5" target="0"/><edge source="5" target="1"/><edge source="5" target="5"/>
                <edge source="0" target="1"/>
                """));

    assertThat(fabric.switches())
        .extracting(Switch::name)
        .contains("Paris (1)", "Paris (5)")
        .doesNotContain("island");
    assertThat(link(fabric, "Paris (5)-London").latency().minNs())
        .isCloseTo(859_000, within(9_000L));
    assertThat(fabric.links()).extracting(Link::name).contains("London-Paris (1).2");
    assertThat(fabric.group().members())
        .containsExactly("Frankfurt am Main", "London", "Paris (1)");
    assertThat(out())
        .content()
        .contains(
            "200,000 km/s", "amid its neighbours", "to itself", "left out: [island]", "Parallel");
  }

  @Test
  void aKeyNeedsNoName() throws IOException {
    String key = "<key id=\"look\" for=\"node\" yfiles.type=\"nodegraphics\"/><graph ";

    assertThat(
            imported(file("y.graphml", Files.readString(EUROPE).replace("<graph ", key)))
                .switches())
        .hasSize(5);
  }

  @Test
  void theOptionsPlaceTheAddedHosts() {
    Fabric fabric = imported(EUROPE, "--switches=London,Paris,Madrid", "--clients=Zürich");

    assertThat(fabric.hosts())
        .extracting(Host::name)
        .containsExactly("c-Zürich", "h-London", "h-Paris", "h-Madrid");
  }

  @Test
  void aLinkOfP4HasItsUnits() throws IOException {
    Fabric fabric = imported(file("topology.json", P4));

    assertThat(link(fabric, "s1-s2").latency().minNs()).isEqualTo(806_375);
    assertThat(link(fabric, "s1-s2").bitsPerSecond()).isEqualTo(500_000);
    assertThat(link(fabric, "h2-s2").latency().minNs()).isEqualTo(250_000);
  }

  @Tag("slow")
  @Test
  void aScriptIsRunButStartsNoNetwork() throws IOException {
    assumeTrue(Programs.find("mn").isPresent(), "needs Mininet");
    Path script =
        file(
            "my net.py",
            """
            from mininet.net import Mininet
            from mininet.topo import Topo
            class Mine(Topo):
                def build(self):
                    print("building")
                    for n in "123":
                        self.addLink(self.addHost("h" + n), self.addSwitch("100" + n))
                    self.addLink("1001", "1002", delay="2ms", loss=1, max_queue_size=7)
                    self.addLink("1002", "1003")
            Mininet(topo=Mine()).start()
            """);

    Invocation call = call(script, "--link=tc,bw=10");
    Fabric fabric = FabricFile.read(out());

    assertThat(call.err()).contains("running " + script);
    assertThat(link(fabric, "1001-1002"))
        .extracting(e -> e.latency().minNs(), Link::loss, Link::queueFrames, Link::bitsPerSecond)
        .containsExactly(2_000_000L, 0.01, 7, 10_000_000L);
    assertThat(fabric.hosts())
        .extracting(Host::name)
        .containsExactly("h1", "h2", "h3", "1001-copy");
  }

  @Tag("slow")
  @Test
  void aScriptsMistakeHasItsLine() throws IOException {
    assumeTrue(Programs.find("mn").isPresent(), "needs Mininet");

    assertThat(call(file("bad.py", "\n\nnothing()\n")).err()).contains("bad.py:3:", "NameError");
    assertThat(call("--topo=ring,3").err())
        .contains("no topology ring; write one of minimal, linear");
    assertThat(call("--topo=linear,3", "--link=tc,dealy=5ms").err()).contains("parameter dealy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          <graph edge      | <!DOCTYPE a [<!ENTITY b SYSTEM "none.txt">]><graph edge | has a DOCTYPE
          </graphml>       | ~~                                 | not XML
          target="4"/>     | target="9"/>                       | "9", which is no node
          id="4"           | id="3"                             | two nodes have the id
          51.51            | 51,51                              | "51,51" is no number
          51.51            | 151.51                             | London is not on the earth
          "Latitude"       | "x"                                | --link-delay
          """)
  void aMistakeInGraphMlGetsOneLine(String right, String wrong, String cause) throws IOException {
    Invocation call = call(file("a.graphml", Files.readString(EUROPE).replace(right, wrong)));

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err().lines()).singleElement().asString().contains(cause);
    assertThat(out()).doesNotExist();
  }

  @Test
  void aLargeSourceIsRefusedAndAnEditedFileIsKept() throws IOException {
    assertThat(call(europeWith(" ".repeat(1 << 20))).err()).contains("larger than 1 MiB");
    Files.writeString(out(), "mine");

    assertThat(call(EUROPE).err()).contains("exists");
    assertThat(out()).hasContent("mine");
  }

  @ParameterizedTest
  @CsvSource({"run", "sweep", "flows"})
  void otherCommandsNameThisOne(String verb) throws IOException {
    for (Object given : List.of(EUROPE, file("t.json", P4), file("t.py", ""), "tree,2,3")) {
      assertThat(Invocation.of(verb, given).err()).contains("no fabric file", "quorate import");
    }
  }

  @Test
  void aFabricFileHasAPage() {
    var _ = imported(EUROPE);

    assertThat(Invocation.of("view", out(), "--out", temp.resolve("a.html")).exitCode()).isZero();
    assertThat(temp.resolve("a.html")).content().contains("data-network", "view/network.js");
  }
}
