package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The live commands on real Open vSwitch, as a user types them. */
@Live(openVSwitch = true)
final class LiveVerbIT {

  private static final String FABRIC = "wan-three-kv";

  private Path root = Path.of("");

  @BeforeEach
  void machine() throws IOException {
    // Short, for there will be sockets in it, and open to the switches' user.
    root = Files.createTempDirectory(Path.of("/tmp"), "q");
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @AfterEach
  void leaveNothing() throws IOException, InterruptedException {
    if (!root.toString().isEmpty()) {
      KeptLogs.save(root);
      live("down");
      Invocation.of(root, List.of("rm", "-r", root.toString()));
    }
  }

  /** As a careful administrator, whose files nobody else can read. */
  private List<String> command(String verb, String... args) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "umask 077; exec \"$@\"", "sh"));
    command.addAll(List.of("env", "QUORATE_RUN=" + root + "/live"));
    command.add(Invocation.ROOT.resolve("quorate").toString());
    command.add(verb);
    command.addAll(List.of(args));
    return command;
  }

  private Invocation live(String... args) throws IOException, InterruptedException {
    return Invocation.of(root, command("live", args));
  }

  private static String file() {
    return "fabrics/" + FABRIC + ".yaml";
  }

  @Test
  void aFabricIsBuiltRunOnTwiceAndTakenAway() throws IOException, InterruptedException {
    Invocation up = live("up", file(), "--links", "direct");
    assertThat(up.exitCode()).as(up.err()).isZero();

    for (int run = 0; run < 2; run++) {
      Invocation result = live("run", file(), "--duration", "1s");
      assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
      assertThat(result.field("history")).isEqualTo("linearizable");
      assertThat(result.err().contains("restarting all processes")).isEqualTo(run > 0);
    }
    assertThat(live("run", file(), "--links", "direct").err())
        .contains("--links: the fabric is already running");
    Path log = root.resolve("live/" + FABRIC + "/logs/switch-S1.log");
    assertThat(log).content().doesNotContain("stays root");
    assertThat(Invocation.of(root, command("doctor")).out()).doesNotContain(root.toString());

    assertThat(live("down", "wan-thre").err()).contains("running: " + FABRIC);
    assertThat(live("down").out()).isEqualTo("live: " + FABRIC + " is gone\n");
    assertThat(root.resolve("live/" + FABRIC)).doesNotExist();
  }

  @Test
  @Tag("long")
  void aRunEmulatesOnlyThoseShortLinksThatItsFaultsHit() throws IOException, InterruptedException {
    Path faults =
        Files.writeString(
            root.resolve("faults.yaml"), "faults: [{at: 200ms, for: 600ms, link-down: h2-S1}]");

    Invocation run =
        live("run", "fabrics/wan-three.yaml", "--duration=1s", "--faults", faults.toString());

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.field("ignored")).contains("hosts.latency", "(h1-S1, h3-S1, h4-S2 and 5 more)");
  }

  @Test
  void aNetworkWithoutPaxosIsRunToo() throws IOException, InterruptedException {
    Path fabric =
        Files.writeString(
            root.resolve("plain.yaml"),
            """
            fabric: plain
            switches: [S1]
            hosts: [{host: a, on: S1}, {host: b, on: S1}]
            """);

    Invocation run = live("run", fabric.toString(), "--duration", "200ms");

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.field("fabric")).startsWith("plain");
  }

  @Test
  @Tag("long")
  void baselinesRunLive() throws IOException, InterruptedException {
    for (String baseline : List.of("hosts", "unreplicated")) {
      for (String fabric : List.of(file(), "fabrics/wan-three.yaml")) {
        Invocation run = live("run", fabric, "--baseline", baseline, "--duration", "1s");

        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.field("fabric")).contains("baseline " + baseline);
        assertThat(run.field("slots")).startsWith("S1-host ");
        assertThat(run.field("history")).isEqualTo("linearizable");
      }
    }
  }

  @Test
  @Tag("long")
  void theFiguresAreThoseOfAllClientHostsAndAReplayHasThemToo()
      throws IOException, InterruptedException {
    Path fabric =
        Files.writeString(
            root.resolve("fabric.yaml"),
            """
            fabric: near-and-far
            service: {delivery: state machine}
            switches: [E, A, B, C]
            hosts: [{client: near, on: A}, {client: far, on: E}]
            links: [{between: [E, A], latency: 20ms}, {between: [A, B]}, {between: [A, C]}]
            paxos: {members: [A, B, C], durability: volatile, heartbeat: 50 ticks, election: 2000..4000 ticks}
            """);
    Path out = root.resolve("run");
    String load = "--workload=kv:clients=1,think=2ms,reads=0,timeout=1s";

    Invocation run =
        live(
            "run",
            fabric.toString(),
            load,
            "--duration=3s",
            "--warm-up=0s",
            "--json",
            "--out=" + out);

    assertThat(run.exitCode()).as(run.err()).isZero();
    History history = HistoryReader.read(out.resolve("history.jsonl"));
    long[] tookNs =
        IntStream.range(0, history.size())
            .mapToObj(history::operation)
            .filter(each -> each.invokedNs() <= 3_000_000_000L)
            .mapToLong(each -> each.returnedNs() - each.invokedNs())
            .sorted()
            .toArray();
    Map<String, String> expected =
        Map.of(
            "/answered",
            "" + history.size(),
            "/latency-ns/p50",
            "" + tookNs[(tookNs.length - 1) / 2]);
    assertThat(JsonValues.of(run.out()))
        .containsAllEntriesOf(expected)
        .containsKey("/figures/latency");
    assertThat(JsonValues.of(Invocation.of("replay", out, "--json").out()))
        .containsAllEntriesOf(expected);
  }

  @Test
  @Tag("long")
  void aSweepMeasuresItsCostsAndPredictsEachPoint() throws IOException, InterruptedException {
    String[] options =
        ("examples/experiments/pod.yaml --live --set links.latency=5ms --set hosts.latency=5ms"
                + " --vary clients=1 --seeds 1 --duration 2s --out sweep")
            .split(" ");

    Invocation sweep = Invocation.of(root, command("sweep", options));

    assertThat(sweep.exitCode()).as(sweep.out() + sweep.err()).isZero();
    List<Double> p50sMs =
        SweepTables.read(root.resolve("sweep/points.csv")).stream()
            .map(row -> SweepTables.figure(row, "p50-ms"))
            .toList();
    List<Double> ofLinksMs = List.of(50.0, 80.0, 40.0);
    for (int point = 0; point < 3; point++) {
      assertThat(Math.min(p50sMs.get(point), p50sMs.get(point + 3)))
          .isGreaterThan(ofLinksMs.get(point));
    }
    assertThat(sweep.field("measured")).matches("cost: \\{member: 10us, .*(link|client): .*}");
    assertThat(SweepTables.read(root.resolve("sweep/points.csv")).subList(0, 3))
        .extracting(row -> row.get("fitted"))
        .containsExactly("false", "true", "true");
    assertThat(root.resolve("sweep/fit.jsonl")).content().hasLineCount(3);
    assertThat(root.resolve("sweep/latency.svg")).content().contains("predicted");
    assertThat(root.resolve("live/pod")).doesNotExist();
  }

  @Test
  @Tag("long")
  void clientsOfferARate() throws IOException, InterruptedException {
    List<List<Long>> schedulesNs = new ArrayList<>();
    for (String verb : List.of("run", "live run")) {
      Path out = root.resolve(verb.replace(' ', '-'));
      String words = verb + " " + file() + " --workload kv:rate=200,requests=50,askers=1";
      List<String> call = List.of((words + " --duration 60s --warm-up 0s --out " + out).split(" "));

      Invocation run =
          Invocation.of(
              root, command(call.getFirst(), call.stream().skip(1).toArray(String[]::new)));

      assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
      assertThat(run.field("latency")).contains("from the planned time");
      assertThat(run.field("offered").contains("sent late by")).isEqualTo(!verb.equals("run"));
      List<Long> plannedNs =
          SweepTables.read(out.resolve("requests.csv")).stream()
              .map(row -> Long.parseLong(row.getOrDefault("planned_ns", "")))
              .toList();
      schedulesNs.add(plannedNs.stream().map(each -> each - plannedNs.getFirst()).toList());
    }
    assertThat(schedulesNs.getLast()).hasSize(50).isEqualTo(schedulesNs.getFirst());
  }

  @Test
  @Tag("long")
  void aSweepGoesOnAfterAViolationAndKeepsItsRecordings() throws IOException, InterruptedException {
    String service = OwnServiceTest.class.getName();
    String options =
        "fabrics/wan-three.yaml --live --baseline switches --vary clients=1,2 --seeds 1"
            + " --duration 1s --out sweep -- --links direct --service %s:%s$Tickets --model %2$s$OtherModel"
                .formatted(Invocation.ROOT.resolve("cli/target/test-classes"), service);

    Invocation sweep = Invocation.of(root, command("sweep", options.split(" ")));

    assertThat(sweep.exitCode()).as(sweep.out() + sweep.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(SweepTables.read(root.resolve("sweep/points.csv")))
        .extracting(row -> row.get("driver") + " " + row.get("verdict"))
        .containsExactly("live violation", "live violation", "simulator fine", "simulator fine");
    assertThat(sweep.field("run it again")).contains("live run", "OtherModel");
    assertThat(root.resolve("sweep/runs/2/history.jsonl")).isNotEmptyFile();
    assertThat(root.resolve("live/wan-three")).doesNotExist();
  }

  @Test
  @Tag("long")
  void anInterruptedSweepKeepsItsFinishedRunsAndRemovesTheFabric()
      throws IOException, InterruptedException {
    String options = file() + " --live --vary clients=1 --seeds 1..600 --duration 1s --out sweep";
    Path said = root.resolve("said");
    Path fabric = root.resolve("live/" + FABRIC);
    Process sweep =
        new ProcessBuilder(command("sweep", options.split(" ")))
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      Patience.until(
          "no second run began",
          () ->
              !sweep.isAlive()
                  || (UncheckedIo.get(() -> Files.readString(said)).contains("run 2 of 1800")
                      && Files.exists(fabric)));
    } finally {
      sweep.destroy();
    }

    assertThat(sweep.waitFor()).as(Files.readString(said)).isEqualTo(143);
    assertThat(said).content().contains("run the rest", "interrupted: " + FABRIC);
    assertThat(SweepTables.read(root.resolve("sweep/runs.csv")))
        .isNotEmpty()
        .allMatch(row -> "fine".equals(row.get("verdict")));
    assertThat(root.resolve("sweep/latency.svg")).isNotEmptyFile();
    assertThat(fabric).doesNotExist();
  }

  @Test
  @Tag("long")
  void linksAreEmulatedAndHostsAreTappedOnlyOnceARunNeedsThat() throws IOException {
    var _ = Programs.require("redis-server", "redis-server");
    try (TypedFabric fabric = new TypedFabric()) {
      Files.writeString(fabric.file, Files.readString(fabric.file).replace("durable", "volatile"));
      fabric.live("up", fabric.file, "--tcp", "--server", TypedFabric.REDIS);
      assertThat(fabric.status()).contains("DIRECT links");
      Path packets = fabric.runDirectory.resolve("hosts/h1.packets");
      assertThat(packets).isEmptyFile();

      Path faults =
          Files.writeString(
              root.resolve("faults.yaml"), "faults: [{at: 500ms, link-down: S1-S2, for: 500ms}]");
      assertThat(
              fabric.live(
                  "run", fabric.file, "--workload=redis", "--duration=2s", "--faults", faults))
          .contains("the faults need emulated links", "linearizable");
      assertThat(fabric.status()).contains("EMULATED links");
      assertThat(packets).isNotEmptyFile();
    }
  }

  @Test
  @Tag("long")
  void aServiceOfOnesOwnIsReplicated() throws IOException, InterruptedException {
    String classes = Invocation.ROOT.resolve("cli/target/test-classes").toString();

    Invocation result =
        live(
            "run",
            "fabrics/wan-three.yaml",
            "--links",
            "direct",
            "--service",
            classes + ":" + OwnServiceTest.class.getName() + "$Tickets",
            "--model",
            OwnServiceTest.class.getName() + "$TicketModel",
            "--duration",
            "1s");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.field("history")).isEqualTo("linearizable");
    assertThat(result.field("hosts")).contains("all the same in the same order");
  }

  @Test
  @Tag("long")
  void aTimedServiceGetsTheLogsClock() throws IOException, InterruptedException {
    String classes = Invocation.ROOT.resolve("cli/target/test-classes").toString();
    String service = classes + ":" + OwnServiceTest.class.getName() + "$Dice";

    Invocation result =
        live(
            "run",
            "fabrics/wan-three.yaml",
            "--links",
            "direct",
            "--service",
            service,
            "--duration",
            "1s");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.field("hosts")).contains("all the same in the same order");
  }

  @Test
  void whoeverEndsARunFindsNothingLeftOfIt() throws IOException, InterruptedException {
    Process run =
        new ProcessBuilder(
                command("live", "run", file(), "--links", "direct", "--duration", "5min"))
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("said").toFile())
            .start();
    Path launch = root.resolve("live/" + FABRIC + "/crew.json");
    var _ = Patience.comesTrue(() -> Files.exists(launch) || !run.isAlive());
    assertThat(launch).as(Files.readString(root.resolve("said"))).exists();

    run.destroy();
    assertThat(run.waitFor()).isEqualTo(128 + 15);
    assertThat(Files.readAllLines(root.resolve("said")))
        .as("failures caused by the removal are not reported")
        .last()
        .isEqualTo("quorate: interrupted: " + FABRIC + " is being removed");
    assertThat(root.resolve("live/" + FABRIC)).doesNotExist();
    assertThat(root.resolve("runs").toFile().list()).as("none, or nothing in it").isNullOrEmpty();
  }
}
