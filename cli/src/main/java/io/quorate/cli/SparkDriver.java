package io.quorate.cli;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.campaign.RemoteSoak;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.SoakPart;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The process that speaks to a Spark cluster; {@code tools/spark} has its source, and describes the
 * lines that it reads and writes. It is a process of its own because Spark needs other versions of
 * this program's libraries.
 */
final class SparkDriver implements AutoCloseable {
  private static final int STOP_S_MAX = 5;
  private static final int SILENCE_S_MAX = 30;

  private final Console console;
  private final String master;
  private final Path log;
  private final Process process;
  private final PrintStream requests;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private int cores = 1;
  private int tasks;
  private int silentSeconds;
  private boolean keepsLog;

  private SparkDriver(Console console, String master, String jar) throws IOException {
    this.console = console;
    this.master = master;
    this.log = Files.createTempFile("quorate-spark", ".log");
    this.process = new ProcessBuilder(command(master, jar)).redirectError(log.toFile()).start();
    this.requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name("spark-driver").start(this::read);
  }

  /** The launcher builds the driver, and names its jar. */
  static SparkDriver start(Console console, String master) {
    String jar = System.getProperty("quorate.spark");
    if (jar == null) {
      throw BadFile.whole(
          "--spark " + master,
          "the Spark driver is not built",
          "start the program with the quorate script");
    }
    return UncheckedIo.get(() -> new SparkDriver(console, master, jar));
  }

  private static List<String> command(String master, String jar) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("spark."))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.addAll(List.of("-jar", jar, master, SoakWorker.class.getName()));
    command.add(System.getProperty("java.class.path"));
    return command;
  }

  private void read() {
    String end = "failed the Spark driver has stopped";
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().forEach(answers::add);
      answers.add(end);
    } catch (IOException | UncheckedIOException e) {
      answers.add(end + ": " + e.getMessage());
    }
  }

  /** The cluster, for one task at a time. Results of an earlier task may still arrive. */
  RemoteSoak.Workers workersFor(SoakTask task) {
    String tag = Integer.toString(++tasks);
    return new RemoteSoak.Workers() {
      @Override
      public int cores() {
        return cores;
      }

      @Override
      public void submit(SeedRange seeds) {
        requests.println(tag + " " + JsonText.write(new SoakWorker.Request(task, seeds)));
      }

      @Override
      public @Nullable SoakPart poll() throws InterruptedException {
        return next(tag);
      }
    };
  }

  private @Nullable SoakPart next(String tag) throws InterruptedException {
    String line = answers.poll(1, TimeUnit.SECONDS);
    if (line == null) {
      if (++silentSeconds == SILENCE_S_MAX) {
        keepsLog = true;
        console.complain(
            "warning: no result from %s for %s s; check that it has workers with free cores, and see %s"
                .formatted(master, SILENCE_S_MAX, log));
      }
      return null;
    }
    silentSeconds = 0;
    String[] words = line.split(" ", 2);
    if (words[0].equals("cores")) {
      cores = Math.max(1, Integer.parseInt(words[1]));
    } else if (words[0].equals("failed")) {
      Thread.sleep(200); // Ctrl-C reaches both processes, and this one is about to be interrupted.
      keepsLog = log.toFile().length() > 0;
      throw BadFile.whole(
          "--spark " + master,
          words[1],
          keepsLog ? "Spark's log is " + log : "see docs/test/campaigns.md");
    }
    return words[0].equals(tag) ? JsonRecords.of(SoakPart.class, JsonText.object(words[1])) : null;
  }

  /** The end of its input makes the driver release the workers. */
  @Override
  public void close() {
    requests.close();
    boolean wasInterrupted = Thread.interrupted();
    try {
      if (!process.waitFor(STOP_S_MAX, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      wasInterrupted = true;
    }
    if (!keepsLog && !log.toFile().delete()) {
      console.complain("warning: " + log + " cannot be removed");
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
