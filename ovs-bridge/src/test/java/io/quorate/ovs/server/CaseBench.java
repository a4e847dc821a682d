package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.fixture.Programs;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.step.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Runs one case after the other, on plain Linux or under the library. */
final class CaseBench implements AutoCloseable {

  /** What a case has printed, and what the library has reported. */
  record Run(List<String> lines, List<String> reports) {

    /** The lines that do not change from run to run on Linux. */
    List<String> results() {
      return lines.stream().filter(each -> !each.startsWith("# ")).toList();
    }
  }

  private static final String STOPPED = "FAILED to finish: ";

  /** Whatever a case leaves behind ends with its namespaces. The shell is their process 1. */
  private static final List<String> ENCLOSURE =
      List.of(
          "unshare",
          "--pid",
          "--ipc",
          "--mount-proc",
          "--kill-child",
          "sh",
          "-c",
          "\"$@\"; exit",
          "sh");

  private final Path program;
  private final PreloadedNetwork plain = PreloadedNetwork.withoutSwitch();

  /** The addresses have different lengths, so the servers' environments have too. */
  private final List<PreloadedNetwork> hosts =
      List.of(new PreloadedNetwork("10.0.0.9"), new PreloadedNetwork("10.200.200.200"));

  CaseBench(Path program) throws IOException {
    this.program = program;
  }

  /** The words of {@code tracer} come before the case's command. */
  Run onLinux(String name, List<String> tracer) throws IOException {
    Path output = Files.createTempFile(program.getParent(), name, ".txt");
    List<String> command = new ArrayList<>(ENCLOSURE);
    command.addAll(tracer);
    command.addAll(List.of(program.toString(), name));
    ProcessBuilder builder =
        Programs.builder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().put("HOST_ADDRESS", PreloadedNetwork.SERVICE);
    builder
        .environment()
        .put("SERVER_DIR", Files.createTempDirectory(program.getParent(), "files").toString());
    Process process = plain.onHost(builder::start);
    LinuxClient client = new LinuxClient(plain, process);
    try {
      client.play();
      client.post(CaseClient.SCRIPT_PORT, PreloadedServer.PORT, "=");
      var _ = process.onExit().orTimeout(PreloadedServer.PATIENCE_MS, TimeUnit.MILLISECONDS).join();
      return new Run(lines(output), List.of());
    } catch (IOException | CompletionException e) {
      return new Run(lines(output, STOPPED + e.getMessage()), List.of());
    } finally {
      process.destroyForcibly();
      client.closeAll();
      plain.awaitNoPorts();
    }
  }

  /** {@code host} is 0 or 1. */
  Run underLibrary(String name, int host) throws IOException {
    return underLibrary(program, name, host, Revision.NEWEST);
  }

  /** {@code build} is this bench's program, or another build of the cases. */
  Run underLibrary(Path build, String name, int host, int revision) throws IOException {
    Path output = Files.createTempFile(program.getParent(), name, ".txt");
    try (PreloadedServer server =
        new PreloadedServer(hosts.get(host), "exec " + build + " " + name, 1, output)) {
      server.keepReports();
      new EdgeClient(server.revision(revision).startWithStreams()).play();
      return new Run(lines(output), server.reports());
    } catch (IOException | AssertionError e) {
      return new Run(lines(output, STOPPED + e.getMessage()), List.of());
    }
  }

  /** The lines of a case that gets no namespaces from the library. */
  List<String> translated(String name) throws IOException {
    PipedServer server =
        hosts.getFirst().onHost(() -> new PipedServer("exec " + program + " " + name));
    try (server) {
      new EdgeClient(server.start()).play();
      return server.process.output().lines().toList();
    } catch (ServerFailure | AssertionError e) {
      return (server.process.output() + STOPPED + e.getMessage()).lines().toList();
    }
  }

  private static List<String> lines(Path output, String... more) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(output, ISO_8859_1));
    lines.addAll(List.of(more));
    return lines;
  }

  @Override
  public void close() {
    plain.close();
    hosts.forEach(PreloadedNetwork::close);
  }
}
