package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Starts, calls and crashes a {@link MapServer}. Thread-safe. */
final class MapProcess {

  private final Path config;
  private final Path log;
  private final Map<String, CompletableFuture<String>> pending = new ConcurrentHashMap<>();
  private volatile @Nullable Process process;
  private boolean serving;
  private long lastId;

  MapProcess(Path config) {
    this.config = config;
    this.log = Path.of(config + ".log");
  }

  void launch() throws IOException {
    launch(System.getProperty("java.class.path"));
  }

  void launch(String classPath) throws IOException {
    Process started =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                classPath,
                MapServer.class.getName(),
                config.toString())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    process = started;
    Thread.ofPlatform().daemon().start(() -> readAnswers(started));
  }

  private void readAnswers(Process from) {
    try (BufferedReader in = from.inputReader()) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ", 2);
        complete(words[0], words[1]);
      }
    } catch (IOException _) {
      // Killing a process closes its streams.
    }
  }

  private void complete(String id, String outcome) {
    CompletableFuture<String> answer = pending.remove(id);
    if (answer != null) {
      answer.complete(outcome);
    }
  }

  /** A client's request. */
  synchronized CompletableFuture<String> request(String line) {
    return serving ? send(line) : CompletableFuture.completedFuture("refused");
  }

  /** Gives the server an order, and waits until it is carried out. */
  void order(String verb, long argument) {
    CompletableFuture<String> answer = send(verb + " " + argument);
    Object outcome =
        CompletableFuture.anyOf(answer, Objects.requireNonNull(process).onExit())
            .completeOnTimeout("no answer", 2, TimeUnit.MINUTES)
            .join();
    assertThat(outcome).as("%s, see %s", verb, log).isEqualTo("ok ");
  }

  private synchronized CompletableFuture<String> send(String line) {
    String id = String.valueOf(++lastId);
    CompletableFuture<String> answer = new CompletableFuture<>();
    pending.put(id, answer);
    try {
      Objects.requireNonNull(process).outputWriter().append(id + " " + line + "\n").flush();
    } catch (IOException _) {
      complete(id, "unknown");
    }
    return answer;
  }

  synchronized boolean isServing() {
    return serving;
  }

  /** Starts or stops passing requests on. The outcome of those in flight is unknown. */
  synchronized void setServing(boolean on) {
    serving = on;
    pending.keySet().forEach(id -> complete(id, "unknown"));
  }

  /** Sends SIGKILL. */
  void kill() {
    Process running = process;
    if (running != null) {
      running.destroyForcibly();
    }
    setServing(false);
  }

  void awaitExit() {
    Process running = process;
    if (running != null) {
      running.onExit().join();
    }
  }
}
