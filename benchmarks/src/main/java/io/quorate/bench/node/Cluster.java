package io.quorate.bench.node;

import io.quorate.base.disk.FileTrees;
import io.quorate.bench.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Three members of one contender, each in its own JVM. Load always enters at member 1. */
final class Cluster implements AutoCloseable {

  private static final Duration SETTLE_TIME = Duration.ofMillis(300);
  private static final Duration ELECTION_TIME_MAX = Duration.ofMinutes(3);
  private static final int ATTEMPTS = 5;

  private final Contender contender;
  private final Path folder;
  private final Path sharedMemory;
  private final List<Process> members = new ArrayList<>();

  /** A stopped process would not notice that its input has ended. */
  private final Thread cleanUp = new Thread(this::destroy);

  Cluster(Contender contender, int heapMib) throws IOException, InterruptedException {
    this.contender = contender;
    Path parent = Path.of(System.getProperty("bench.folder", System.getProperty("java.io.tmpdir")));
    this.folder = Files.createTempDirectory(parent, "quorate-nodes").toAbsolutePath();
    this.sharedMemory = Files.createTempDirectory(Path.of("/dev/shm"), "quorate-nodes");
    Runtime.getRuntime().addShutdownHook(cleanUp);
    Files.write(folder.resolve("syncs"), new byte[Long.BYTES]);
    Path source = Path.of(System.getProperty("quorate.root", "."), "benchmarks/peers/synccount.c");
    run("gcc", "-O2", "-shared", "-fPIC", "-o", folder + "/synccount.so", source.toString());
    List<String> ports = Command.freePorts(3).stream().map(String::valueOf).toList();
    for (int id = 1; id <= 3; id++) {
      members.add(start(id, ports, heapMib));
    }
  }

  private Process start(int id, List<String> ports, int heapMib) throws IOException {
    Path data = Files.createDirectory(folder.resolve("member" + id));
    List<String> options =
        List.of(
            "-Xms" + heapMib + "m",
            "-Xmx" + heapMib + "m",
            "-Xmn256m",
            "-XX:+UseParallelGC",
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "-Djava.io.tmpdir=" + folder);
    List<String> command = new ArrayList<>(Command.java(MemberMain.class, options));
    command.addAll(
        List.of(contender.name(), String.valueOf(id), data.toString(), sharedMemory.toString()));
    command.addAll(ports);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("LD_PRELOAD", folder + "/synccount.so");
    builder.environment().put("SYNC_COUNT", folder + "/syncs");
    return builder.start();
  }

  Contender contender() {
    return contender;
  }

  /** Sends a line to {@link MemberMain} and returns the answer. */
  String ask(int id, String line) throws IOException {
    send(id, line);
    return receive(id);
  }

  List<String> askAll(String line) throws IOException {
    for (int id = 1; id <= 3; id++) {
      send(id, line);
    }
    return List.of(receive(1), receive(2), receive(3));
  }

  private void send(int id, String line) throws IOException {
    members.get(id - 1).outputWriter().append(line).append('\n').flush();
  }

  private String receive(int id) throws IOException {
    String answer = members.get(id - 1).inputReader().readLine();
    if (answer == null) {
      throw new IOException(contender.title() + ": member " + id + " has ended");
    }
    return answer;
  }

  Measurement load(int callers, Duration time) throws IOException {
    return Measurement.parse(ask(1, "load " + callers + " " + time.toMillis()));
  }

  /** A measurement, with the syncs, processor time and JIT time of all members during it. */
  record Run(Measurement load, long syncs, Duration cpuTime, long compileMs) {

    /** The time of the compilers as a percentage of the elapsed time. */
    double compilePercent() {
      return 100 * 1e6 * compileMs / load.elapsedNs();
    }
  }

  /** Measures again if a command failed or the leader changed. */
  Run measure(int callers, Duration time) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      settle(callers);
      long compileMsBefore = compileMs();
      long syncsBefore = syncs();
      Duration cpuBefore = cpuTime();
      Measurement load = load(callers, time);
      if (load.failures() == 0 && leads(1)) {
        return new Run(
            load, syncs() - syncsBefore, cpuTime().minus(cpuBefore), compileMs() - compileMsBefore);
      }
      System.err.println(contender.title() + ": a measurement was disturbed and is repeated");
    }
    throw new IOException(contender.title() + " keeps failing");
  }

  /** Waits until member 1, whose leader code is the warm one, leads and answers. */
  void settle(int callers) throws IOException, InterruptedException {
    long deadlineNs = System.nanoTime() + ELECTION_TIME_MAX.toNanos();
    while (!leads(1) || load(callers, SETTLE_TIME).failures() > 0) {
      if (System.nanoTime() - deadlineNs > 0) {
        throw new IOException(contender.title() + ": member 1 does not become the leader");
      }
      for (int id = 2; id <= 3; id++) {
        if (leads(id)) {
          ask(id, "hand-over");
        }
      }
      Thread.sleep(SETTLE_TIME);
    }
  }

  private boolean leads(int id) throws IOException {
    return Boolean.parseBoolean(ask(id, "leads"));
  }

  private long compileMs() throws IOException {
    return askAll("compile-time").stream().mapToLong(Long::parseLong).sum();
  }

  private long syncs() throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(folder.resolve("syncs")))
        .order(ByteOrder.nativeOrder())
        .getLong();
  }

  private Duration cpuTime() {
    return cpuTime(1).plus(cpuTime(2)).plus(cpuTime(3));
  }

  Duration cpuTime(int id) {
    return members.get(id - 1).info().totalCpuDuration().orElseThrow();
  }

  void pause(int... ids) {
    signal("STOP", ids);
  }

  void resume(int... ids) {
    signal("CONT", ids);
  }

  private void signal(String name, int... ids) {
    Command.signal(name, IntStream.of(ids).mapToObj(id -> members.get(id - 1).pid()));
  }

  private static void run(String... command) throws IOException, InterruptedException {
    if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
      throw new IOException("failed: " + String.join(" ", command));
    }
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(cleanUp);
    destroy();
  }

  private void destroy() {
    members.forEach(each -> each.destroyForcibly().onExit().join());
    try {
      FileTrees.delete(folder);
      FileTrees.delete(sharedMemory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
