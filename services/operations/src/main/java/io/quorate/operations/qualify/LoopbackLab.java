package io.quorate.operations.qualify;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.process.ServerCommand;
import io.quorate.hosts.qualify.Conditions;
import io.quorate.hosts.qualify.Copy;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.Map;

/**
 * A lab that needs no rights. The client talks to sockets of this process, and each copy is a
 * {@link ServerProcess}. On plain Linux the client talks to the server itself, so this lab cannot
 * compare plain copies.
 */
final class LoopbackLab extends RealLab {

  /** A plain server answers a datagram from this address. */
  private static final int UDP_LOOPBACK = Ipv4Address.parse("127.0.0.1");

  /** A client that ignores $SERVICE_PORT does not reach a database that listens on 127.0.0.1. */
  private static final int TCP_LOOPBACK = Ipv4Address.parse("127.0.0.100");

  private final boolean isEnclosed;

  /** Where the client finds the service. */
  private final int address;

  LoopbackLab(Subject subject, boolean isEnclosed) {
    super(subject);
    this.isEnclosed = isEnclosed;
    int loopback = subject.isTcp() ? TCP_LOOPBACK : UDP_LOOPBACK;
    this.address = isEnclosed ? SERVICE : loopback;
  }

  /**
   * The client must not reach another program that has the port, such as the machine's own Redis.
   */
  @Override
  void prepare() {
    new ServiceSockets(this, address).close();
  }

  @Override
  public Copy start(Conditions conditions) {
    if (!conditions.underLibrary()) {
      throw new LabFailure(LabFailure.Kind.UNFINISHED, "the server could not be tried");
    }
    ServerCommand command =
        ServerCommand.of(subject.server(), subject.port())
            .withService(SERVICE)
            .onHost("h" + conditions.name(), HOSTS + conditions.address())
            .withStart(subject.start())
            .withHangLimit(Duration.ofNanos(startLimitNs()));
    return new PipedCopy(this, command, conditions);
  }

  @Override
  public ClientRun runClient(Copy copy) {
    Box client = open(job(subject.client(), clientVariables(address)), "client");
    try (ServiceSockets sockets = new ServiceSockets(this, address)) {
      return new ClientRun(failureOf(client, () -> sockets.relay(copy)), sockets.refused());
    } finally {
      end(client);
    }
  }

  @Override
  public ClientRun runOnLinux() {
    prepare();
    Box box = open(job(subject.server(), serverVariables("h1", address, address)), "server");
    Box client = open(job(subject.client(), clientVariables(address)), "client");
    try {
      box.run();
      new ServerBox(this, box, address).awaitPort();
      return new ClientRun(failureOf(client, () -> Wait.sleep(10)), 0);
    } finally {
      end(client);
      end(box);
    }
  }

  private Box.Job job(String command, Map<String, String> variables) {
    return new Box.Job(
        isEnclosed ? Box.Walls.PROCESSES : Box.Walls.NONE, command, variables, "", 0);
  }
}
