package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A process whose output goes to files. Closing it kills it and all that it has started. */
final class Program implements AutoCloseable {
  private static final String PATH = System.getenv("PATH");

  private final Path out;
  private final Path err;
  private final Process process;

  /** It inherits only the PATH, so that no setting of the user's leads it to another server. */
  Program(Path folder, List<String> command) throws IOException {
    this.out =
        Files.createTempFile(folder, Path.of(command.getFirst()).getFileName() + "-", ".out");
    this.err = Path.of(out + ".err");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", PATH, "HOME", folder.toString()));
    this.process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
  }

  /** Starts a command whose words are separated by spaces or line breaks. */
  static Program start(Path folder, String command) throws IOException {
    return new Program(folder, words(command).toList());
  }

  /** As {@link #start(Path, String)}, for a program whose path may have spaces. */
  static Program start(Path folder, Path program, String arguments) throws IOException {
    return new Program(
        folder, Stream.concat(Stream.of(program.toString()), words(arguments)).toList());
  }

  private static Stream<String> words(String text) {
    return Arrays.stream(text.strip().split("\\s+"));
  }

  static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /** Gives it all its input. */
  Program reading(String input) throws IOException {
    try (Writer in = process.outputWriter()) {
      in.write(input);
    }
    return this;
  }

  String output() throws IOException {
    return new String(Files.readAllBytes(out), UTF_8).strip();
  }

  String errors() throws IOException {
    return new String(Files.readAllBytes(err), UTF_8).strip();
  }

  void awaitOutput(String text) throws Exception {
    eventually(() -> assertThat(output()).as("%s: %s", out, errors()).contains(text));
  }

  /** Waits for the exit code 0, and returns the output. */
  String succeeds() throws IOException, InterruptedException {
    assertThat(exitCode()).as("%s: %s\n%s", out, output(), errors()).isZero();
    return output();
  }

  /** Waits for another exit code, and returns the error output. */
  String fails() throws IOException, InterruptedException {
    assertThat(exitCode()).as("%s: %s", out, output()).isNotZero();
    return errors();
  }

  int exitCode() throws InterruptedException {
    try {
      assertThat(process.waitFor(Patience.LIMIT)).as("%s has ended", out).isTrue();
      return process.exitValue();
    } finally {
      close();
    }
  }

  Duration processorTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String name) throws IOException, InterruptedException {
    String command = "kill -" + name + " " + process.pid();
    assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).as(command).isZero();
  }

  /** As {@code kill -9}. */
  @Override
  public void close() {
    kill(process.toHandle());
    process.onExit().join();
  }

  static void kill(ProcessHandle process) {
    List<ProcessHandle> started = process.isAlive() ? process.descendants().toList() : List.of();
    process.destroyForcibly();
    started.forEach(ProcessHandle::destroyForcibly);
  }
}
