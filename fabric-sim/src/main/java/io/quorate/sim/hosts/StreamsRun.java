package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.client.ClientStream;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.server.RedisServer;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.sim.HostNode;
import io.quorate.sim.SimulatedConnection;
import io.quorate.sim.invariant.Conversation;
import io.quorate.sim.invariant.RightStreams;
import io.quorate.spi.StreamService;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The TCP connections of one service in a run: their two ends, and their checks. */
public final class StreamsRun {
  private static final int FIRST_PORT = 1_024;
  private static final int PORTS = 64_000;

  /** A socket's buffer has 1 to 128 KiB, and more for long values. */
  private static final int BUFFER_BYTES_MIN = 1 << 10;

  private static final int BUFFER_SCALES = 8;

  public final RightStreams checks;

  private final Surroundings context;
  private final Service service;
  private final int serviceIndex;
  private final ViolationSink report;
  private final boolean hasOddOnes;
  private final SeededRandom random;
  private final List<OddClients> odd = new ArrayList<>();
  private int connections;

  StreamsRun(
      Surroundings context,
      Fabric fabric,
      int serviceIndex,
      BooleanSupplier hasRefused,
      ViolationSink report) {
    this.context = context;
    this.service = fabric.service();
    this.serviceIndex = serviceIndex;
    this.report = report;
    this.checks = new RightStreams(fabric, () -> !context.isUndisturbed(), hasRefused, report);
    this.hasOddOnes =
        context.habits().contains(ServerHabit.ODD_STREAMS)
            && context.application() instanceof Protocol;
    this.random = new SeededRandom(context.seed()).split("streams/" + serviceIndex);
  }

  /** A new copy of the service. {@code ofHost} adds the habits of its host. */
  StreamService server(UnaryOperator<UdpService> ofHost, BooleanSupplier strays) {
    if (context.application() instanceof OwnService own) {
      return (StreamService) own.copies().get();
    }
    RedisServer redis = new RedisServer(ofHost.apply(Protocol.REDIS.service()));
    return hasOddOnes ? new OddServer(redis, to -> strays(strays, to)) : redis;
  }

  private boolean strays(BooleanSupplier strays, StreamService.Connection on) {
    boolean does = strays.getAsBoolean();
    if (does) {
      checks.strayed(on);
    }
    return does;
  }

  /** Lets a client host connect to the service. */
  public void addClient(HostNode host) {
    host.route(service.ipv4(), service.udpPort(), handler -> dial(host, handler, 0).connection());
    if (hasOddOnes) {
      SeededRandom own = random.split("odd/" + host.name());
      odd.add(new OddClients(context.simulator(), own, host, service, to -> dial(host, to, 1)));
    }
  }

  private OddClients.Dialled dial(HostNode host, ClientStream.Handler handler, int parity) {
    int port = FIRST_PORT + 2 * connections++ % PORTS + parity;
    SeededRandom own = random.split("connection/" + connections);
    int scale = context.hasDisturbances() ? own.nextInt(BUFFER_SCALES) : BUFFER_SCALES - 1;
    int bufferBytes = (BUFFER_BYTES_MIN << scale) + context.workload().valueBytes();
    Conversation conversation = checks.watch(host.host(), port, handler::requestName);
    context.connected(SessionId.ofPacket(host.ipv4(), port), handler::requestName);
    return new OddClients.Dialled(
        new SimulatedConnection(
            context.fabric(), own, serviceIndex, host, port, bufferBytes, handler, conversation),
        conversation);
  }

  public long connections() {
    return connections;
  }

  public void drain() {
    odd.forEach(OddClients::drain);
  }

  /** The connections of odd clients that have not ended. */
  public Stream<Conversation> pending() {
    return odd.stream().flatMap(OddClients::pending);
  }

  /**
   * The bytes were the single copy's, so it is the service that has sent what no client expects.
   */
  public void checkAnswers(List<ClientProcesses> clients) {
    clients.stream()
        .flatMap(each -> each.breaks().stream())
        .filter(BrokenConnection::hadWrongBytes)
        .findFirst()
        .ifPresent(each ->
            report.violation(
                Invariant.ANSWERED_ONCE.broken(each.process() + " got an " + each.reason())));
  }
}
