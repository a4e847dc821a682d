package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fixture.Patience;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.step.Step;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.JoinedStatus;
import io.quorate.operations.service.RunningService;
import io.quorate.operations.service.ServiceRestart;
import io.quorate.ovs.Live;
import io.quorate.ovs.mininet.Deployments;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.server.DatagramLog;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Redis with images and first files, on three machines. */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "unshare"})
@Tag("long")
final class MachineImagesTest {

  private static final String NAME = "three-machines";

  /** Not below the long path of a @TempDir, since Open vSwitch's sockets are in it. */
  private final Path root = Files.createTempDirectory("qi");

  private final TestMachines machines = new TestMachines(root);

  MachineImagesTest() throws IOException {
    machines.writeFabric(NAME, "fabric.yaml");
    Files.writeString(Files.createDirectory(root.resolve("files")).resolve("note"), "given");
  }

  @AfterEach
  void removeMachines() throws IOException {
    machines.close();
    FileTrees.delete(root);
  }

  @Test
  void aMachineThatWasAwayBeyondTheLogGetsAnImageFromAnother() throws Exception {
    String[] alike = {"--criu", ImagesIT.criu(), "--files", root.resolve("files").toString()};
    boot("m1", alike);
    boot("m2", alike);
    boot("m3", "--criu", "none");
    await(() -> machines.log("m3").contains("--criu --files with the checksum"));
    machines.stop("m3");
    boot("m3", alike);
    awaitAllInStep();

    machines.stop("m3");
    assertThat(ask("INCRBY counter 41")).isEqualTo(":41");
    await(() ->
        ask("SET filler " + "x".repeat(50_000)).equals("+OK")
            && isTrimmed("m1")
            && isTrimmed("m2"));
    boot("m3", alike);
    Path loaded =
        RunFile.HOSTS.in(machines.runDirectory("m3", NAME)).resolve("h3" + DatagramLog.LOADED);
    await(() -> Files.exists(loaded));
    awaitAllInStep();
    machines.stop("m2");

    assertThat(ask("INCR counter")).isEqualTo(":42");
    assertThat(status())
        .noneMatch(line -> line.matches(".*(answered|otherwise than|cannot be loaded).*"));
  }

  /** The seeds cross in a tick, in a restart's plan, and in what m3 fetches after its absence. */
  @Test
  @Live(programs = "python3")
  void allMachinesRestartFromTheFilesOfOneAndNoSeedCrossesATunnelInClear() throws Exception {
    Path capture = root.resolve("underlay");
    Process tap = machines.tap(capture);
    List<String> seeds = new ArrayList<>();
    try {
      restartFromTheFilesOfOne(() -> seeds.add(newestSeed()));
    } finally {
      tap.destroy();
    }

    String seen = Files.readString(capture, ISO_8859_1);
    assertThat(seen.contains("z\1QP")).as("the capture has an ACCEPT").isTrue();
    assertThat(seeds).hasSize(2).doesNotHaveDuplicates();
    assertThat(seeds.stream().filter(seen::contains).count()).as("seeds in clear").isZero();
    assertThat(seen.contains("INCRBY counter")).as("a request in clear").isFalse();
  }

  private String newestSeed() {
    SwitchFiles files = new SwitchFiles(machines.runDirectory("m1", NAME), "S1");
    byte[] log =
        UncheckedIo.get(() ->
            Files.readAllBytes(
                FileTrees.list(files.registers(0).resolveSibling("hosts")).stream()
                    .filter(each -> each.getFileName().toString().startsWith("log1-"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow()));
    LogEntry.Clock clock = null;
    int at = 0;
    for (LogEntry entry; (entry = LogEntry.decode(log, at)) != null; at += entry.length()) {
      clock = entry.clock();
    }
    Step.Seed seed = Objects.requireNonNull(clock).seed();
    return new String(
        ByteBuffer.allocate(16).putLong(seed.high()).putLong(seed.low()).array(), ISO_8859_1);
  }

  private void restartFromTheFilesOfOne(Runnable afterEachWrite) throws Exception {
    String[] options = {"--criu", "none", "--data-in-files"};
    for (String machine : List.of("m1", "m2", "m3")) {
      boot(machine, options);
    }
    awaitAllInStep();
    assertThat(ask("INCRBY counter 41")).isEqualTo(":41");
    afterEachWrite.run();
    machines.stop("m3");
    Path here = machines.runDirectory("m1", NAME);
    Deployment part = Deployments.open(here);

    new ServiceRestart(new RunningService(part, new JoinedFabric(here), LaunchOptions.of(part)))
        .order(RestartOrder.NOW, false, System.err::println);

    boot("m3", options);
    awaitAllInStep();
    machines.stop("m2");
    assertThat(ask("INCR counter")).isEqualTo(":42");
    afterEachWrite.run();
    assertThat(RunFile.KEPT.in(machines.runDirectory("m3", NAME)).resolve("environment1.json"))
        .hasSameTextualContentAs(RunFile.KEPT.in(here).resolve("environment1.json"));
    assertThat(status()).noneMatch(line -> line.matches(".*(answered|otherwise than).*"));
  }

  @Test
  @Live(programs = "cc")
  void aMachineWithAWrongClockDoesNotMoveTheServersTime() throws Exception {
    String source =
        Invocation.ROOT.resolve("cli/src/test/c/clock_ahead.c").toAbsolutePath().toString();
    assertThat(
            Invocation.of(root, List.of("cc", "-shared", "-fPIC", "-o", "ahead.so", source))
                .exitCode())
        .isZero();
    for (String machine : List.of("m1", "m2", "m3")) {
      boot(machine, "--criu", "none");
    }
    awaitAllInStep();
    machines.stop("m1");
    machines.preloaded.put("m1", root.resolve("ahead.so"));

    boot("m1", "--criu", "none");

    await(() -> machines.log("m1").split("m1 runs S", -1).length > 2);
    awaitAllInStep();
    long tomorrow = Instant.now().plus(Duration.ofDays(1)).getEpochSecond();
    assertThat(ask("SET session ann EXAT " + tomorrow)).isEqualTo("+OK");
    assertThat(ask("EXISTS session")).isEqualTo(":1");
    assertThat(status()).anyMatch(line -> line.contains("S1's machine is 365 days ahead"));
  }

  private void boot(String machine, String... more) throws IOException {
    String options =
        "fabric.yaml --keys keys/" + machine + " --links direct --tcp --host-log 2MiB --server";
    List<String> words = new ArrayList<>(List.of(options.split(" ", -1)));
    words.add(Invocation.ROOT.resolve("examples/servers/redis/serve").toAbsolutePath().toString());
    words.addAll(List.of(more));
    machines.boot(machine, words.toArray(String[]::new));
  }

  private boolean isTrimmed(String machine) {
    SwitchFiles files =
        new SwitchFiles(machines.runDirectory(machine, NAME), machine.replace('m', 'S'));
    return !Files.exists(files.registers(0).resolveSibling("hosts/log1-0000000000000000"));
  }

  private List<String> status() {
    return new JoinedStatus(new JoinedFabric(machines.runDirectory("m1", NAME))).lines();
  }

  private void awaitAllInStep() {
    await(() -> machines.log("m1").contains("m1 runs S"));
    await(() -> {
      Wait.sleep(200);
      return status().stream().filter(line -> line.contains("1 of 1 host in step")).count() == 3;
    });
  }

  private void await(BooleanSupplier condition) {
    assertThat(Patience.comesTrue(condition)).as(() -> String.join("\n", status())).isTrue();
  }

  private String ask(String command) {
    try (Socket socket = NetworkNamespace.callIn(machines.namespace("lan"), TestMachines::dial)) {
      socket.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
          .readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
