package io.quorate.cli;

import static io.quorate.cli.MergeVerbTest.timeless;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A campaign through the launcher, on a standalone master and two workers on loopback. */
@Tag("long")
final class SparkIT {

  private static final String LOOPBACK = "127.0.0.1";
  private static final String QUICK_JVM = "-XX:TieredStopAtLevel=1";

  /** Outlives the test, so that Spark's jars are copied once. */
  private static final Path CACHE = Invocation.ROOT.resolve("cli/target/spark-cache");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path temp = Path.of("");

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void stopAll() {
    processes.forEach(SparkIT::kill);
  }

  /** As a machine fails: the worker first, so that it cannot report its executor's end. */
  private static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  @Tag("real")
  @Test
  @Timeout(900)
  void aKilledWorkerLosesNoSeedAndAFailureComesBackAsARun()
      throws IOException, InterruptedException {
    int port = ReservedPorts.take();
    String url = "spark://" + LOOPBACK + ":" + port;
    assertThat(soak("absent", "--seeds", "0", "--spark", url).waitFor())
        .isEqualTo(ExitCode.BAD_INPUT);
    assertThat(read("absent.err")).contains(url + ": cannot reach the master: Connection refused");

    daemon("master", "master.Master", "--port", "" + port);
    await(() -> read("master.err").contains("ALIVE"));
    Process doomed = worker("doomed", url);
    worker("survivor", url);
    // This is harmless for the edge switch h1 of the first fabric, but not for the second's host.
    Path faults =
        Files.writeString(
            temp.resolve("deaf.yaml"),
            "faults: [{at: 100ms, duplication: {link: h1-S1, probability: 50%}, for: 100ms}]");
    Files.writeString(
        temp.resolve("a.yaml"),
        Files.readString(Invocation.ROOT.resolve("fabrics/wan-three-kv.yaml"))
            .replace("WAN0", "h1"));
    List<String> campaign =
        List.of(
            temp + "/a.yaml",
            "wan-three",
            "--seeds",
            "3..14",
            "--faults",
            "" + faults,
            "--duration",
            "300ms");
    Process remote =
        soak(
            "remote",
            Stream.concat(campaign.stream(), Stream.of("--spark", url)).toArray(String[]::new));
    await(() -> executorLog("doomed").contains("Running task") || !remote.isAlive());
    kill(doomed);

    assertThat(remote.waitFor()).as(read("remote.err")).isEqualTo(ExitCode.VIOLATION);
    assertThat(executorLog("survivor"))
        .as("a task is repeated")
        .containsPattern("Running task 0\\.1 ");
    Invocation local = Invocation.of(Stream.concat(Stream.of("soak"), campaign.stream()).toArray());
    assertThat(timeless(read("remote.out")).replace(Invocation.ROOT + "/quorate", "./quorate"))
        .contains("12 of 3..14")
        .isEqualTo(timeless(local.out()) + "run directory  runs/wan-three-3\n");
    assertThat(Invocation.of("explain", temp.resolve("runs/wan-three-3")).out())
        .contains("Broken rule");
  }

  @Test
  void theProgramHasNothingOfSpark() throws IOException {
    try (ZipFile jar = new ZipFile(Invocation.ROOT.resolve("cli/target/quorate.jar").toFile())) {
      assertThat(jar.stream())
          .noneMatch(
              each -> each.getName().matches("(org/apache/spark|scala|io/quorate/spark)/.*"));
    }
  }

  private Process soak(String name, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of(Invocation.ROOT + "/quorate", "soak"));
    command.addAll(List.of(words));
    String options = "-Dspark.log.level=INFO -Dspark.executor.defaultJavaOptions=" + QUICK_JVM;
    return start(
        name, command, Map.of("XDG_CACHE_HOME", CACHE.toString(), "QUORATE_JAVA_OPTIONS", options));
  }

  private Process worker(String name, String url) throws IOException {
    return daemon(
        name,
        "worker.Worker",
        "--cores",
        "1",
        "--memory",
        "1g",
        "--work-dir",
        temp + "/" + name,
        url);
  }

  /** The jars that the launcher has fetched are enough for an installation of Spark. */
  private Process daemon(String name, String type, String... words) throws IOException {
    Path home = temp.resolve("spark");
    if (Files.notExists(home)) {
      try (Stream<Path> fetched = Files.list(CACHE.resolve("quorate"))) {
        Files.createSymbolicLink(
            Files.createDirectory(home).resolve("jars"),
            fetched
                .max(Comparator.comparingLong(each -> each.toFile().lastModified()))
                .orElseThrow());
      }
    }
    List<String> command =
        new ArrayList<>(
            List.of(System.getProperty("java.home") + "/bin/java", QUICK_JVM, "-XX:+UseSerialGC"));
    command.addAll(
        List.of(
            "-Dspark.master.rest.enabled=false",
            "-Djava.io.tmpdir=" + temp,
            "-cp",
            home + "/jars/*"));
    command.addAll(
        List.of("org.apache.spark.deploy." + type, "--host", LOOPBACK, "--webui-port", "0"));
    command.addAll(List.of(words));
    return start(
        name, command, Map.of("SPARK_HOME", home.toString(), "SPARK_SCALA_VERSION", "2.13"));
  }

  private Process start(String name, List<String> command, Map<String, String> environment)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(temp.toFile())
            .redirectOutput(temp.resolve(name + ".out").toFile())
            .redirectError(temp.resolve(name + ".err").toFile());
    builder.environment().putAll(environment);
    builder.environment().put("SPARK_LOCAL_IP", LOOPBACK);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    processes.add(builder.start());
    return processes.getLast();
  }

  private String executorLog(String worker) {
    try (Stream<Path> files =
        Files.find(
            temp,
            4,
            (path, _) -> path.startsWith(temp.resolve(worker)) && path.endsWith("stderr"))) {
      return files.map(each -> read(each.toString())).findFirst().orElse("");
    } catch (IOException | UncheckedIOException changing) {
      return "";
    }
  }

  private String read(String file) {
    try {
      return Files.readString(temp.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(20);
    }
  }
}
