package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.process.ServerCommand;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.process.ServerProcess;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.time.Duration;
import java.util.List;

/** A command under the library as the simulator runs it where namespaces are forbidden. */
final class PipedServer implements PreloadedEdge.Stepped, AutoCloseable {

  private static final Step.Seed SEED = new Step.Seed(1, 0);

  final ServerProcess process;
  private long number;

  PipedServer(String command) {
    process =
        ServerProcess.launch(
            ServerCommand.of(command, PreloadedServer.PORT)
                .withService(Ipv4Address.parse(PreloadedNetwork.SERVICE))
                .withLibrary(PreloadedServer.library())
                .withHangLimit(Duration.ofMillis(PreloadedServer.PATIENCE_MS))
                .withoutNamespaces());
  }

  /** What a command prints that ends without binding a port. */
  static String outputOf(String command, int revision) {
    try (PipedServer server = new PipedServer(command)) {
      assertThatThrownBy(() -> server.start(revision)).isInstanceOf(ServerFailure.class);
      return server.process.output();
    }
  }

  PipedServer start() {
    return start(Revision.NEWEST);
  }

  private PipedServer start(int revision) {
    var _ =
        process.take(
            Step.start(0, 0, PreloadedServer.START_NS, SEED, PreloadedServer.PORT, revision));
    return this;
  }

  @Override
  public List<StepReport> datagram(byte[] bytes, int from, int to, long afterNs) {
    long timeNs = PreloadedServer.START_NS + afterNs;
    return process.take(
        new Step(
            Step.Kind.REQUEST, 0, ++number, timeNs, SEED, PreloadedServer.CLIENT, from, to, bytes));
  }

  @Override
  public List<StepReport> tick(long afterNs) {
    return process.take(
        Step.without(Step.Kind.TICK, 0, ++number, PreloadedServer.START_NS + afterNs, SEED));
  }

  @Override
  public void close() {
    process.close();
  }
}
