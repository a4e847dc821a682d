package io.quorate.bench.etcd;

import io.quorate.base.disk.FileTrees;
import io.quorate.bench.Command;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.StatusResponse;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three members of the store or of etcd, each a process with its default settings. */
final class Members implements AutoCloseable {

  static final int COUNT = 3;

  /** A system that is measured. */
  enum Kind {
    QUORATE("Quorate"),
    ETCD("etcd");

    final String title;

    Kind(String title) {
      this.title = title;
    }
  }

  private final Kind kind;
  private final Path folder;
  private final List<Integer> ports = Command.freePorts(2 * COUNT);
  private final List<Process> processes = new ArrayList<>();

  Members(Kind kind) throws IOException {
    this.kind = kind;
    this.folder =
        Files.createTempDirectory(
            Path.of(System.getProperty("bench.folder", "benchmarks/target")), "members-");
  }

  Kind kind() {
    return kind;
  }

  List<InetSocketAddress> addresses() {
    return ports.subList(0, COUNT).stream()
        .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
        .toList();
  }

  void start() throws IOException {
    for (int i = 0; i < COUNT; i++) {
      processes.add(
          new ProcessBuilder(kind == Kind.ETCD ? etcd(i) : quorate(i))
              .redirectErrorStream(true)
              .redirectOutput(Redirect.appendTo(folder.resolve(i + ".log").toFile()))
              .start());
    }
  }

  private String clientAddress(int i) {
    return "127.0.0.1:" + ports.get(i);
  }

  private String peerAddress(int i) {
    return "127.0.0.1:" + ports.get(COUNT + i);
  }

  private List<String> etcd(int i) {
    String all =
        IntStream.range(0, COUNT)
            .mapToObj(each -> "m" + each + "=http://" + peerAddress(each))
            .collect(Collectors.joining(","));
    return List.of(
        "etcd",
        "--name=m" + i,
        "--data-dir=" + folder.resolve("data-" + i),
        "--listen-client-urls=http://" + clientAddress(i),
        "--advertise-client-urls=http://" + clientAddress(i),
        "--listen-peer-urls=http://" + peerAddress(i),
        "--initial-advertise-peer-urls=http://" + peerAddress(i),
        "--initial-cluster=" + all,
        "--logger=zap",
        "--log-level=error");
  }

  private List<String> quorate(int i) throws IOException {
    StringBuilder text =
        new StringBuilder(
            "id: %s\nlisten: %s\nclients: %s\ndata: data-%s\npeers:\n"
                .formatted(i + 1, peerAddress(i), clientAddress(i), i));
    for (int peer = 0; peer < COUNT; peer++) {
      text.append("  - {id: %s, address: \"%s\"}\n".formatted(peer + 1, peerAddress(peer)));
    }
    Path file = Files.writeString(folder.resolve(i + ".yaml"), text);
    return List.of(System.getProperty("bench.quorate", "./quorate"), "store", file.toString());
  }

  /** The member that leads; throws if none does. */
  InetSocketAddress leader() throws IOException {
    for (InetSocketAddress member : addresses()) {
      StatusResponse status =
          Clients.ask(
              member,
              "Maintenance/Status",
              EmptyRequest.getDefaultInstance(),
              StatusResponse.parser());
      if (status.getLeader() == status.getHeader().getMemberId()) {
        return member;
      }
    }
    throw new IOException(kind.title + " has no leader");
  }

  /** Stops or continues all processes, so that they take no time from the other system. */
  void setPaused(boolean isPaused) {
    Command.signal(isPaused ? "STOP" : "CONT", processes.stream().map(Process::pid));
  }

  long processorNs() {
    return processes.stream()
        .mapToLong(each -> each.info().totalCpuDuration().orElseThrow().toNanos())
        .sum();
  }

  /** Of the largest member. */
  double residentMiB() throws IOException {
    long largestKiB = 0;
    for (Process process : processes) {
      try (Stream<String> lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
        String line = lines.filter(each -> each.startsWith("VmRSS:")).findFirst().orElseThrow();
        largestKiB = Math.max(largestKiB, Long.parseLong(line.replaceAll("\\D", "")));
      }
    }
    return largestKiB / 1024.0;
  }

  void kill() {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(each -> each.onExit().join());
    processes.clear();
  }

  @Override
  public void close() throws IOException {
    kill();
    FileTrees.delete(folder);
  }
}
