package io.quorate.fabric.server;

import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.ServerStreams;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.StreamService;
import io.quorate.spi.TimedService;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs a user's {@link TimedService} under the log's clock, and is its context. */
final class TimedProgram implements SteppedServer.Program, ServiceContext {

  private static final long MS = 1_000_000;

  private final TimedService service;
  private final AnsweringProgram answers;

  /** Null unless the service takes connections. */
  private final @Nullable StreamProgram streams;

  /** The first timer is due at once, and starts the service. */
  private long timerNs = Long.MIN_VALUE;

  /** Null between the calls of the service. */
  private @Nullable SteppedServer server;

  private @Nullable Step request;

  /** The server that runs the present step. */
  private @Nullable SteppedServer stepping;

  TimedProgram(TimedService service, int port) {
    this.service = service;
    this.answers = new AnsweringProgram(OwnService.overUdp(service), port);
    this.streams = service instanceof StreamService own ? new StreamProgram(own, this::call) : null;
  }

  @Override
  public boolean received(Step step, SteppedServer from) {
    server = from;
    request = step;
    boolean hasSocket = answers.received(step, from);
    server = null;
    request = null;
    return hasSocket;
  }

  @Override
  public long timerNs() {
    return timerNs;
  }

  @Override
  public void woken(SteppedServer from) {
    boolean isNew = timerNs == Long.MIN_VALUE;
    timerNs = SteppedServer.NEVER;
    stepping = from;
    if (isNew) {
      call("start()", () -> service.start(this));
    } else {
      call("wake()", service::wake);
    }
  }

  @Override
  public ServerStreams.@Nullable Program streams(SteppedServer from) {
    stepping = from;
    return streams;
  }

  private void call(String method, Runnable call) {
    server = stepping;
    OwnService.call(method, call);
    server = null;
  }

  private SteppedServer server() {
    if (server == null) {
      throw new IllegalStateException("the context works only within start, answer and wake");
    }
    return server;
  }

  @Override
  public long nowMs() {
    return server().nowNs() / MS;
  }

  @Override
  public RandomGenerator random() {
    return server().random();
  }

  @Override
  public void wakeAt(long timeMs) {
    long nextMs = Math.max(timeMs, nowMs() + 1);
    timerNs = nextMs > SteppedServer.NEVER / MS ? SteppedServer.NEVER : nextMs * MS;
  }

  @Override
  public InetSocketAddress client() {
    if (request == null) {
      throw new IllegalStateException("there is a client only within answer");
    }
    return new InetSocketAddress(
        Inet4Address.ofLiteral(Ipv4Address.format(request.client())), request.clientPort());
  }

  @Override
  public void send(InetSocketAddress client, String text) {
    if (!(client.getAddress() instanceof Inet4Address to)) {
      throw new IllegalArgumentException(client + " is not an IPv4 address");
    }
    int address = ByteBuffer.wrap(to.getAddress()).getInt();
    byte[] payload = (OwnService.UNASKED + text).getBytes(StandardCharsets.UTF_8);
    server().send(new StepReport.Datagram(address, client.getPort(), answers.port(), 0, payload));
  }
}
