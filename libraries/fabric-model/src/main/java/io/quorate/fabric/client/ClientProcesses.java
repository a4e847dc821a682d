package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.Reads;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.time.Agenda;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.spi.StreamService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The client processes of one host for one service. They use UDP, TCP or sessions of the native
 * protocol, and record their operations in a history.
 */
public final class ClientProcesses {

  /** UDP port of a host's first process; the others follow. */
  public static final int FIRST_PORT = 40_000;

  private final List<ClosedLoopClient> processes = new ArrayList<>();

  /** Null in a closed loop. */
  private final @Nullable ProcessPool pool;

  private final IntFunction<ClosedLoopClient> newProcess;

  private ClientProcesses(
      Agenda agenda,
      SeededRandom random,
      ClientHost host,
      IntFunction<RequestChannel> channels,
      Application application,
      OfferedRate offer,
      Records records,
      int firstProcess,
      int firstNumber) {
    Workload workload = offer.workload();
    int many = workload.processesPerClient();
    int place = firstProcess / many;
    this.pool =
        workload.isOpenLoop()
            ? new ProcessPool(
                agenda,
                offer.arrivals(random, place, firstNumber / many),
                offer.processesMax(),
                () -> add(processes.size()))
            : null;
    RetryBudget retries = RetryBudget.of(workload);
    this.newProcess =
        index -> {
          int number = firstNumber + index;
          String name = processName(host, number);
          SeededRandom own = random.split("client/" + name);
          Application spoken = RealServer.spokenBy(application, number);
          return new ClosedLoopClient(
              agenda,
              own.split("pauses"),
              channels.apply(number),
              name,
              host.name(),
              workload,
              requests(spoken, name, workload, place < workload.readers(), own.split("requests")),
              records,
              firstProcess + index,
              place < workload.askers(),
              pool,
              retries);
        };
    needed(workload, index -> processName(host, firstNumber + index)).forEach(this::add);
  }

  /** The processes that exist from the start. Of a rate's thousands, only the listed ones do. */
  private static IntStream needed(Workload workload, IntFunction<String> names) {
    IntStream all = IntStream.range(0, workload.processesPerClient());
    if (workload.rate() == 0) {
      return all;
    }
    List<ListedRequest> listed = Objects.requireNonNullElse(workload.listed(), List.of());
    Set<String> named =
        listed.stream().map(ListedRequest::client).collect(Collectors.toCollection(TreeSet::new));
    return named.isEmpty()
        ? IntStream.empty()
        : all.filter(index -> named.contains(names.apply(index)));
  }

  private ClosedLoopClient add(int index) {
    ClosedLoopClient process = newProcess.apply(index);
    processes.add(process);
    return process;
  }

  private static RequestSource requests(
      Application spoken, String name, Workload workload, boolean onlyReads, SeededRandom random) {
    return switch (spoken) {
      case Protocol.DNS -> new DnsRequests(workload.keys(), random);
      case Protocol builtIn -> new KeyValueRequests(name, builtIn, workload, onlyReads, random);
      case ProvidedStore store -> store.requests(workload, onlyReads, random);
      case RealServer server -> new ScriptRequests(server, random);
      case OwnService service -> service.requests(random);
      case OwnMachine machine -> machine.asService().requests(random);
    };
  }

  /** The name of a process, which is also the prefix of its requests. */
  public static String processName(ClientHost host, int number) {
    return processName(host.name(), number);
  }

  public static String processName(String host, int number) {
    return NodeNames.ascii(host) + "." + number;
  }

  /**
   * Creates clients that speak the application's protocol over UDP or TCP, and offer all of a rate.
   * They open their ports at once and send nothing before {@link #start}.
   *
   * @param random the run's generator; each process splits its own from it
   * @param records shared by all clients of a run
   * @param firstProcess number of the first process in the history
   * @param firstNumber number of the first process on its host
   */
  public static ClientProcesses udp(
      Agenda agenda,
      SeededRandom random,
      ClientHost host,
      ServiceAddress service,
      Application application,
      Workload workload,
      Records records,
      int firstProcess,
      int firstNumber) {
    return new ClientProcesses(
        agenda,
        random,
        host,
        packetChannels(agenda, host, service, application, workload),
        application,
        new OfferedRate(workload, 1),
        records,
        firstProcess,
        firstNumber);
  }

  private static IntFunction<RequestChannel> packetChannels(
      Agenda agenda,
      ClientHost host,
      ServiceAddress service,
      Application application,
      Workload workload) {
    return i ->
        switch (RealServer.spokenBy(application, i)) {
          case RealServer server when server.hasStreams() ->
              new ScriptStreamChannel(
                  agenda, host, processName(host, i), service, server, workload);
          case RealServer server ->
              new ScriptDatagramChannel(agenda, host, processName(host, i), service, server);
          case Protocol.MEMCACHED -> new MemcachedChannel(host, FIRST_PORT + i, service, false);
          case Protocol.MEMCACHED_RETRY ->
              new MemcachedChannel(host, FIRST_PORT + i, service, true);
          case Protocol.DNS -> new DnsChannel(host, FIRST_PORT + i, service);
          case Protocol.REDIS ->
              new StreamChannel(agenda, host, processName(host, i), service, new RedisCodec());
          case OwnService own when own.copies().get() instanceof StreamService stream ->
              new StreamChannel(agenda, host, processName(host, i), service, new OwnCodec(stream));
          default -> new UdpChannel(host, FIRST_PORT + i, service, processName(host, i));
        };
  }

  /**
   * Creates the clients of a fabric's service: as {@link #udp} does if it gets packets, and
   * otherwise with the native protocol, where the workload sets how many share a session.
   */
  public static ClientProcesses of(
      Agenda agenda,
      SeededRandom random,
      ClientHost host,
      Directory directory,
      Application application,
      Workload workload,
      Records records,
      int firstProcess,
      int firstNumber) {
    Fabric serviceFabric = directory.fabric();
    Service service = serviceFabric.service();
    ServiceAddress address = new ServiceAddress(service.ipv4(), service.udpPort());
    return new ClientProcesses(
        agenda,
        random,
        host,
        service.delivery() == Service.Delivery.PACKETS
            ? packetChannels(agenda, host, address, application, workload)
            : sessionChannels(
                SteeredHost.of(host, directory, agenda),
                serviceFabric,
                application,
                workload,
                firstNumber),
        application,
        OfferedRate.of(workload, serviceFabric),
        records,
        firstProcess,
        firstNumber);
  }

  private static IntFunction<RequestChannel> sessionChannels(
      ClientHost host,
      Fabric serviceFabric,
      Application application,
      Workload workload,
      int firstNumber) {
    int group = serviceFabric.group().id();
    boolean readsTakeSlots = serviceFabric.group().reads().path() == Reads.Path.LOG;
    Map<Long, SharedSession> shared = new LinkedHashMap<>();
    boolean allTakeSlots = readsTakeSlots || !application.hasQuestions();
    return i -> {
      SessionPlace place = SessionPlace.of(host.mac(), firstNumber, i, workload.sharing());
      return place.of() == 1
          ? new SessionChannel(host, group, i, allTakeSlots)
          : shared
              .computeIfAbsent(
                  place.session(), session -> new SharedSession(host, group, session, place.of()))
              .channel(place.index(), allTakeSlots);
    };
  }

  /** The IPv4 address and UDP port of a service. */
  public record ServiceAddress(int ipv4, int port) {}

  /**
   * The outputs of a run's clients.
   *
   * @param history receives each operation's invocation and completion
   * @param log receives requests, retries and answers
   */
  public record Records(HistoryRecorder history, TraceLog log) {}

  /**
   * Starts the processes. In a closed loop, each sends its first request within twice the think
   * time.
   */
  public void start() {
    if (pool != null) {
      pool.start();
    } else {
      processes.forEach(ClosedLoopClient::start);
    }
  }

  /**
   * Stops new requests, except listed ones that are overdue. Pending requests are still retried
   * until they are answered.
   */
  public void drain() {
    if (pool != null) {
      pool.stop();
    }
    processes.forEach(ClosedLoopClient::drain);
  }

  /**
   * Stops new requests and retries, for a service that cannot answer. Pending requests stay open.
   */
  public void hush() {
    if (pool != null) {
      pool.stop();
    }
    processes.forEach(ClosedLoopClient::hush);
  }

  /** Each process sends its latest request once more, even if that was answered. */
  public void repeat() {
    processes.forEach(ClosedLoopClient::repeat);
  }

  /** Creates so many of an open loop's processes now, so that no request waits for a socket. */
  public void reserve(int count) {
    if (pool != null) {
      pool.reserve(count);
    }
  }

  /** True if no process has a request pending or left to send. */
  public boolean isDone() {
    return (pool == null || pool.isDone()) && processes.stream().allMatch(ClosedLoopClient::isDone);
  }

  /** The number of requests that await a reply. */
  public int pendingCount() {
    return (int) processes.stream().filter(ClosedLoopClient::isPending).count();
  }

  public ClientCounts counts() {
    return processes.stream()
        .map(ClosedLoopClient::counts)
        .reduce(ClientCounts.NONE, ClientCounts::plus);
  }

  /** The connections that have broken so far, by process and then by time. */
  public List<BrokenConnection> breaks() {
    return processes.stream().flatMap(each -> each.breaks().stream()).toList();
  }

  /**
   * When the oldest pending request was first sent; {@code Long.MAX_VALUE} if there is none. An
   * offered rate can make any queue long, so then only the time without any progress counts.
   */
  public long waitingSinceNs() {
    return processes.isEmpty()
        ? Long.MAX_VALUE
        : Math.max(longestWaiting().waitingSinceNs(), progressNs());
  }

  /** In an open loop, when a request last ended; otherwise {@code Long.MIN_VALUE}. */
  public long progressNs() {
    return pool == null ? Long.MIN_VALUE : pool.lastEndNs();
  }

  /** When the newest request was first sent; 0 if there is none. */
  public long lastRequestNs() {
    return processes.stream().mapToLong(ClosedLoopClient::lastRequestNs).max().orElse(0);
  }

  /** Describes the oldest pending request. */
  public String longestPending() {
    return longestWaiting().toString();
  }

  /** The name that the timeline has for the longest pending request. */
  public String longestPendingName() {
    return longestWaiting().requestName();
  }

  private ClosedLoopClient longestWaiting() {
    return Collections.min(processes, Comparator.comparingLong(ClosedLoopClient::waitingSinceNs));
  }

  /** The names that the timeline has for the pending requests. */
  public List<String> pendingNames() {
    return processes.stream()
        .filter(ClosedLoopClient::isPending)
        .map(ClosedLoopClient::requestName)
        .toList();
  }

  /** The same for those with this text. */
  public List<String> pendingNames(String command) {
    return processes.stream()
        .filter(each -> each.awaits(command))
        .map(ClosedLoopClient::requestName)
        .toList();
  }

  /** Describes the pending requests, to explain why a run does not finish. */
  public List<String> pending() {
    return pending(Integer.MAX_VALUE);
  }

  /** The same for at most so many. */
  public List<String> pending(int most) {
    return processes.stream()
        .filter(ClosedLoopClient::isPending)
        .limit(most)
        .map(ClosedLoopClient::toString)
        .toList();
  }
}
