package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fixture.Patience;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.Live;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The live commands with the apps of docs/built-on/switch-apps.md, compiled into a jar. */
@Live(openVSwitch = true)
@Tag("long")
final class LiveAppsTest {
  private static final String FAULTS =
      """
      faults:
        - {at: 0s, controller-delay: {on: S1, extra: 20ms}, for: 200ms}
        - {at: 100ms, flow-wipe: S1}
        - {at: 300ms, pause: S1, for: 100ms}
        - {at: 400ms, crash: S1, for: 200ms}
        - {at: 500ms, data-plane-down: all, for: 200ms}
      """;
  private static final String PAXOS_PIPELINE =
      """
      pipeline:
        Tripwire: {jar: apps.jar, config: {port: 69}, goto: admission}
        admission: {goto: [ordering, forwarding]}
        ordering: {goto: forwarding}
        forwarding:
      """;
  @TempDir private Path root;

  @BeforeEach
  void setUp() throws IOException {
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    buildJar(block("class Quarantine"));
  }

  private void buildJar(String quarantine) throws IOException {
    Path classes = root.resolve("classes");
    tool(
        "javac",
        "-proc:none",
        "-cp",
        System.getProperty("java.class.path"),
        "-d",
        classes,
        write("Quarantine.java", quarantine),
        write("Tripwire.java", block("class Tripwire")));
    Files.createDirectories(classes.resolve("META-INF/services"));
    write("classes/META-INF/services/" + SwitchApp.class.getName(), "Quarantine\nTripwire\n");
    tool("jar", "cf", root.resolve("apps.jar"), "-C", classes, ".");
  }

  @AfterEach
  void removeFabrics() {
    KeptLogs.save(root);
    for (String name : List.of("office", "wan-three")) {
      if (Files.exists(root.resolve(name))) {
        LiveFabric.down(root.resolve(name));
      }
    }
  }

  @Test
  void expectHoldsAfterFaultsAndFailsAfterAWrongReload() throws IOException, InterruptedException {
    String office = block("fabric: office");
    write("office.yaml", office);
    write("faults.yaml", FAULTS);
    live(0, "up office.yaml");
    Invocation run = live(0, "run office.yaml --duration 1s --faults faults.yaml --out runs/first");
    assertThat(run.field("expect")).isEqualTo("holds");
    assertThat(run.field("faults")).isEqualTo("5");
    assertThat(Invocation.of("replay", root.resolve("runs/first")).err())
        .contains("nothing to replay");
    String tables = Files.readString(root.resolve("office.tables"));
    write(
        "office.yaml",
        office.replace("dns-port", "dns-prot").replace("  L2:", "  L2: {goto: ARP}\n  ARP:"));
    assertThat(live(2, "reload office.yaml").err())
        .contains("office.yaml:", "dns-prot")
        .hasLineCount(1);
    assertThat(root.resolve("office.tables")).hasContent(tables);
    write("office.yaml", office);
    buildJar(block("class Quarantine").replace("own.add(200", "own.add(300"));
    assertThat(live(0, "reload office.yaml").out()).isEqualTo("S1: 2 changes\n");
    write("office.yaml", office.replace("hosts: [h1]", "hosts: []"));
    assertThat(live(0, "reload office.yaml").out()).isEqualTo("S1: 2 changes\n");
    assertThat(live(1, "run office.yaml --duration 1ms --json").out()).contains("h1 reaches h2");
    assertThat(live(0, "status").out()).contains("S1: synchronised", "h1: 10.0.0.1");
  }

  @Test
  void anAppGetsPacketInsBesidePaxos() throws IOException, InterruptedException {
    String fabric =
        Files.readString(Invocation.ROOT.resolve("fabrics/wan-three.yaml")) + PAXOS_PIPELINE;
    write("wan.yaml", fabric);
    live(0, "up wan.yaml --links direct");
    write("wan.yaml", fabric.replace("port: 69", "port: 70"));
    assertThat(live(0, "reload wan.yaml").out()).contains("WAN0: 2 changes");
    assertThat(live(0, "run wan.yaml --duration 1s").field("history")).isEqualTo("linearizable");
    LiveFabric running = LiveFabric.open(root.resolve("wan-three"));
    Shell shell = new Shell(running.runDirectory());
    assertThat(
            shell
                .attemptIn(running.hostNamespace("c1"), "echo > /dev/udp/10.0.0.100/70", "bash")
                .exit())
        .isZero();
    Path log = running.runDirectory().resolve("logs/controller.log");
    Patience.until("c1 is not blocked", () -> TextFile.read(log).text().contains("blocked c1"));
    assertThat(Files.readAllLines(log))
        .as("the switch processes leave the app's entries alone")
        .filteredOn(line -> line.contains("WAN0 is synchronised"))
        .hasSize(1);
  }

  private Invocation live(int exitCode, String words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("env", "QUORATE_RUN=" + root));
    command.addAll(JavaCommand.quick(Main.class, "-Xmx1g"));
    command.addAll(List.of(("live " + words).split(" ", -1)));
    Invocation result = Invocation.of(root, command);
    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
    return result;
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(root.resolve(name), text);
  }

  private static String block(String containing) throws IOException {
    return Stream.of(
            Files.readString(Invocation.ROOT.resolve("docs/built-on/switch-apps.md"))
                .split("```\\w*\n", -1))
        .filter(each -> each.contains(containing))
        .findFirst()
        .orElseThrow();
  }

  private static void tool(String name, Object... arguments) {
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }
}
