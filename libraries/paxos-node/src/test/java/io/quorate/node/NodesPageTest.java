package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The program in docs/built-on/nodes.md replicates its map over three JVMs, or within one. */
@Tag("real")
final class NodesPageTest {

  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final List<String> CONFIGS = List.of("a.yaml", "b.yaml", "c.yaml");

  private final Path folder;
  private final List<Process> processes = new CopyOnWriteArrayList<>();

  NodesPageTest(@TempDir Path folder) {
    this.folder = folder;
  }

  static String page() throws IOException {
    return Files.readString(
        Path.of(System.getProperty("quorate.root", ".."), "docs/built-on/nodes.md"));
  }

  private static String block(String language) throws IOException {
    return page().split("```" + language + "\n", 2)[1].split("```", 2)[0];
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  @Tag("long")
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theMapSurvivesAKilledProcess() throws Exception {
    assertThat(block("java").lines()).hasSizeLessThanOrEqualTo(30);
    Path source = Files.writeString(folder.resolve("ReplicatedMap.java"), block("java"));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", CLASS_PATH, source.toString()))
        .isZero();
    writeConfigs();
    for (String config : CONFIGS) {
      start("ReplicatedMap", config);
    }

    assertThat(ask(0, "colour=blue")).isEqualTo("null");
    processes.getFirst().destroyForcibly().waitFor();
    assertThat(ask(1, "colour=red")).isEqualTo("blue");
    assertThat(ask(2, "colour")).isEqualTo("red");
    processes.getLast().getOutputStream().close();
    assertThat(processes.getLast().waitFor()).isZero();
  }

  @Test
  @Tag("long")
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void threeNodesShareOneProcess() throws Exception {
    String otherMain = page().split("```java\n", 3)[2].split("```", 2)[0];
    String program = block("java").split("void main", 2)[0] + otherMain;
    Files.writeString(folder.resolve("Together.java"), program);
    writeConfigs();

    Process process = start("Together.java");

    assertThat(process.inputReader(UTF_8).lines()).containsExactly("blue", "blue", "blue");
    assertThat(process.waitFor()).isZero();
  }

  private void writeConfigs() throws IOException {
    List<Integer> ports = Stream.generate(ReservedPorts::take).limit(3).toList();
    for (int id = 1; id <= 3; id++) {
      String yaml =
          block("yaml")
              .replaceFirst("id: 1", "id: " + id)
              .replaceFirst(":7401", ":740" + id)
              .replace("data-1", "data-" + id);
      for (int peer = 1; peer <= 3; peer++) {
        yaml = yaml.replace(":740" + peer, ":" + ports.get(peer - 1));
      }
      Files.writeString(folder.resolve(CONFIGS.get(id - 1)), yaml + "request-timeout: 120s\n");
    }
  }

  private Process start(String... program) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = folder + System.getProperty("path.separator") + CLASS_PATH;
    ProcessBuilder builder =
        new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath);
    builder.command().addAll(List.of(program));
    Process process =
        builder.directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    processes.add(process);
    return process;
  }

  private String ask(int index, String line) throws IOException {
    Process process = processes.get(index);
    process.outputWriter(UTF_8).append(line).append('\n').flush();
    return process.inputReader(UTF_8).readLine();
  }
}
