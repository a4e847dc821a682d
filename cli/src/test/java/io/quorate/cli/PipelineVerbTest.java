package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.pipeline.PipelineFile;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** {@code pipeline}. */
final class PipelineVerbTest {

  @TempDir private Path temp = Path.of("");

  private Path file(String name, String text) throws IOException {
    return Files.writeString(temp.resolve(name), text);
  }

  @Test
  void theCampus() {
    Invocation campus = Invocation.of("pipeline", "pipelines/campus.yaml");

    assertThat(campus.exitCode()).as(campus.err()).isZero();
    assertThat(campus.err()).isEmpty();
    assertThat(campus.out().lines().skip(1).map(line -> line.strip().replaceAll("  .*", "")))
        .containsExactly("0", "10", "12", "14", "16", "18", "20");
    assertThat(campus.out())
        .containsPattern("10  VLAN +DHCP, DNAT +VLAN tags")
        .containsPattern("16  L2 +ARP, L3, or ends +the port of each")
        .containsPattern("20  L3 +ends +L2 +routes");
    assertThat(Invocation.of("pipeline", "campus")).isEqualTo(campus);
  }

  @Test
  void aFabricWithoutOneHasTheTablesOfPaxos() {
    assertThat(Invocation.of("pipeline", "fabrics/wan-three.yaml").out())
        .containsPattern("0  admission +ordering, forwarding, or ends")
        .containsPattern("1  ordering +forwarding, or ends")
        .containsPattern("2  forwarding +ends");
  }

  @Test
  void jsonHasAnObjectForEachApp() throws IOException {
    Path file =
        file(
            "own.yaml",
            "first: {kind: susan, table: 0, goto: L2}\nL2:\n  table: 5\nL3: {table: 7}\n");
    Invocation json = Invocation.of("pipeline", file, "--json");

    assertThat(json.err()).isEmpty();
    assertThat(JsonValues.of(json.out()))
        .containsEntry("/apps/0/app", "first")
        .containsEntry("/apps/0/kind", "classifier")
        .containsEntry("/apps/0/goto/0", "L2")
        .containsEntry("/apps/1/table", "5")
        .containsEntry("/apps/1/terminates", "true")
        .containsEntry(
            "/warnings/0",
            file + ":4:1: no app leads to \"L3\"; add it to the goto of an app, or remove it");
    assertThat(Invocation.of("pipeline", file).err())
        .startsWith("quorate: warning: " + file + ":4:1: no app leads to \"L3\"");
  }

  @Test
  void itIsDrawn() throws Exception {
    String dot = Invocation.of("pipeline", "campus", "--dot").out();
    assertThat(dot)
        .startsWith("digraph pipeline {")
        .contains("\"VLAN\" -> \"DNAT\";", "\"L3\" -> \"L2\" [style=dashed");

    String svg = Invocation.of("pipeline", "campus", "--svg").out();
    assertThat(svg.chars()).allMatch(c -> c < 0x80);
    Document picture =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.US_ASCII)));
    assertThat(picture.getElementsByTagName("text").getLength()).isEqualTo(14);
    assertThat(height(svg, "L3")).isEqualTo(height(svg, "ARP")).isGreaterThan(height(svg, "L2"));
    assertThat(height(svg, "DHCP")).isEqualTo(height(svg, "DNAT")).isLessThan(height(svg, "L2"));
  }

  private static int height(String svg, String app) {
    Matcher text = Pattern.compile("y=\"(\\d+)\" font-weight=\"bold\">" + app + "<").matcher(svg);
    assertThat(text.find()).as(app).isTrue();
    return Integer.parseInt(text.group(1));
  }

  @Test
  void tablesThatWereGivenStay() throws IOException {
    Path file = file("own.yaml", "classifier: {goto: L2}\nL2:\n");
    assertThat(Invocation.of("pipeline", file).out()).contains("   10  L2");
    assertThat(temp.resolve("own.tables")).content().endsWith("classifier: 0\nL2: 10\n");

    Files.writeString(file, "classifier: {goto: DNAT}\nDNAT: {goto: L2}\nL2:\n");
    assertThat(Invocation.of("pipeline", file).out()).contains("    5  DNAT", "   10  L2");
  }

  /** Passes a client's requests once the controller has seen one of them. */
  public static final class Gate implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      own.add(100, "udp,nw_dst=10.0.0.100", "controller");
      now.store().keySet().forEach(mac -> own.add(200, "dl_src=" + mac, own.next()));
    }

    @Override
    public Reaction packetIn(Packet packet, SwitchView now, NoConfig config) {
      return new Reaction().put(packet.sourceMac().toString(), "");
    }
  }

  @Test
  void aUsersAppRunsBeforePaxosOrdering() throws IOException {
    Files.createDirectories(temp.resolve("classes/META-INF/services"));
    file("classes/META-INF/services/" + SwitchApp.class.getName(), Gate.class.getName());
    String apps =
        """
        pipeline:
          Gate: {jar: classes, goto: admission}
          admission: {goto: [ordering, forwarding]}
          ordering: {goto: forwarding}
          forwarding:
        """;
    Path fabric =
        file(
            "gate.yaml",
            Files.readString(Invocation.ROOT.resolve("fabrics/wan-three.yaml")) + apps);

    Invocation run =
        Invocation.of("run", fabric, "--duration", "20ms", "--out", temp.resolve("run"));
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(temp.resolve("run/flows.txt"))
        .content()
        .containsPattern("n_packets=[1-9].*priority=200,dl_src=");
  }

  @Test
  void aRefusedPipelineSavesNoTables() throws IOException {
    String campus = Files.readString(Invocation.ROOT.resolve("fabrics/campus.yaml"));
    Path fabric = file("own.yaml", campus.replace("table: 20", "").replace("lookup: L2", ""));

    assertThat(Invocation.of("pipeline", fabric).err()).contains("add that app to its");
    assertThat(temp.resolve("own.tables")).doesNotExist();
  }

  @Test
  void aRunsDirectoryKeepsIt() throws IOException {
    String apps =
        """
        admission: {goto: classifier}
        classifier: {goto: ordering}
        ordering: {goto: forwarding}
        forwarding: {config: {}}
        """;
    String wanThree = Files.readString(Invocation.ROOT.resolve("fabrics/wan-three.yaml"));
    Path fabric = file("own.yaml", wanThree + "\npipeline:\n" + apps.indent(2));
    file("own.tables", "forwarding: 33\n");

    Invocation run =
        Invocation.of("run", fabric, "--duration", "20ms", "--out", temp.resolve("run"));
    assertThat(run.exitCode()).as(run.err()).isZero();
    PipelineDesign kept = FabricFile.read(temp.resolve("run/fabric.yaml")).apps();
    assertThat(kept)
        .isEqualTo(
            PipelineFile.parse(
                    new TextFile("x.yaml", apps.replace("{config", "{table: 33, config")))
                .design());
    assertThat(Invocation.of("replay", temp.resolve("run")).exitCode()).isZero();
  }

  /** What the page shows is what the command takes. */
  @Test
  void thePagesExample() throws IOException {
    String page = Files.readString(Invocation.ROOT.resolve("docs/files/pipeline.md"));
    Matcher example = Pattern.compile("```yaml\\n(.*?)```", Pattern.DOTALL).matcher(page);
    assertThat(example.find()).isTrue();

    Invocation shown = Invocation.of("pipeline", file("page.yaml", example.group(1)));
    assertThat(shown.exitCode()).as(shown.err()).isZero();
    assertThat(shown.err()).isEmpty();
    assertThat(shown.out()).contains("guests (VLAN)");
  }
}
