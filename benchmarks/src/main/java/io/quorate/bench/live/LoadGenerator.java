package io.quorate.bench.live;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.ovs.port.Affinity;
import io.quorate.ovs.port.Poller;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Wait;
import io.quorate.paxos.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Clients on the client hosts of a live fabric, each with a session and one request on its way: a
 * put of {@value #VALUE_BYTES} bytes. One thread runs all of them, so that what they cost is known
 * and small.
 */
final class LoadGenerator implements AutoCloseable {

  static final int VALUE_BYTES = 64;
  private static final int KEYS = 1_000;
  private static final long LATENCY_MAX_NS = 60_000_000_000L;
  private static final long WAIT_NS = 1_000_000;

  /**
   * The number of sessions, their think time and their retransmission time-out.
   *
   * @param polls true if the clients' thread never sleeps, so that an answer need not wake it
   */
  record Pace(int sessions, long pauseNs, long timeoutNs, boolean polls) {
    static final Pace NONE = new Pace(0, 0, Long.MAX_VALUE, false);
  }

  /**
   * Measurements of one interval. Latencies are nanoseconds from a request's first transmission;
   * {@code silence} is the longest gap between any two answers.
   */
  record Figures(long answered, long ns, long cpuNs, Histogram latencies, long silence) {}

  private static final class Session {
    final int host;
    final long id;
    long sequence;
    long firstNs;
    long sentNs;
    long askNs;
    boolean waits;

    Session(int host, long id) {
      this.host = host;
      this.id = id;
    }
  }

  private final RawClientPorts ports;
  private final List<byte[]> commands =
      IntStream.range(0, KEYS).mapToObj(LoadGenerator::command).toList();
  private final List<Host> hosts;
  private final List<Session> sessions = new ArrayList<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> running;
  private Pace pace = Pace.NONE;
  private int active;
  private int connected;
  private long answered;
  private long beganNs;
  private long beganCpuNs;
  private long lastNs;
  private long silence;
  private long nextLookNs;
  private Histogram latencies = new Histogram(LATENCY_MAX_NS, 3);
  private volatile boolean closed;

  /** Clients of the service that the fabric replicates. */
  LoadGenerator(LiveFabric live) {
    this(live, ClientCodec.of(live.fabric()));
  }

  LoadGenerator(LiveFabric live, ClientCodec codec) {
    this.ports = new RawClientPorts(live, codec);
    this.hosts =
        live.fabric().hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).toList();
    running =
        CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon().name("callers")::start);
  }

  /** Changes the load and resets the counters. */
  void ask(Pace next) {
    onThread(() -> {
      pace = next;
      while (sessions.size() < next.sessions()) {
        int host = sessions.size() % hosts.size();
        int number = sessions.size() / hosts.size();
        long id = SessionId.ofClient(hosts.get(host).mac(), number);
        sessions.add(new Session(host, id));
      }
      for (; connected < next.sessions(); connected++) {
        Session session = sessions.get(connected);
        ports.connect(hosts.get(session.host), session.id);
      }
      long now = System.nanoTime();
      for (int i = active; i < next.sessions(); i++) {
        sessions.get(i).askNs = now;
      }
      active = next.sessions();
      reset(now);
    });
  }

  /** Keeps the clients' thread on these processors. */
  void keepOn(int... processors) {
    onThread(() -> {
      if (!Affinity.keepOn(processors)) {
        throw new IllegalStateException("the clients cannot choose their processors");
      }
    });
  }

  /** Closes the sockets of clients that have no load. */
  void disconnect() {
    onThread(() -> {
      ports.disconnect();
      connected = 0;
      sessions.forEach(session -> session.waits = false);
    });
  }

  /** Returns and resets the counters. */
  Figures figures() {
    Figures[] out = new Figures[1];
    onThread(() -> {
      long now = System.nanoTime();
      long cpu = threadCpuNs() - beganCpuNs;
      long quiet = Math.max(silence, now - lastNs);
      out[0] = new Figures(answered, now - beganNs, cpu, latencies, quiet);
      reset(now);
    });
    return out[0];
  }

  /** Waits up to 30 seconds for this many answers since the last reset. */
  void awaitAnswers(long count) {
    long[] seen = new long[1];
    Wait.until(
        "nobody is answered any more",
        () -> {
          onThread(() -> seen[0] = answered);
          return seen[0] >= count;
        });
  }

  private void reset(long now) {
    answered = 0;
    silence = 0;
    lastNs = now;
    beganNs = now;
    beganCpuNs = threadCpuNs();
    latencies = new Histogram(LATENCY_MAX_NS, 3);
  }

  private static long threadCpuNs() {
    return java.lang.management.ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Throws what has ended the clients' thread, such as a wrong answer. */
  private void onThread(Runnable task) {
    CompletableFuture<Void> done = CompletableFuture.runAsync(task, tasks::add);
    ports.wakeUp();
    CompletableFuture.anyOf(done, running).join();
  }

  private void run() {
    Poller.precise();
    while (!closed) {
      ports.poll(active == 0 ? Long.MAX_VALUE : untilDue(), this::answered);
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
        task.run();
      }
      long now = System.nanoTime();
      if (now >= nextLookNs) {
        look(now);
      }
      ports.flush();
    }
  }

  private long untilDue() {
    return pace.polls() ? 0 : Math.clamp(nextLookNs - System.nanoTime(), 0, WAIT_NS);
  }

  /** Sends what is due: requests whose pause is over, and those that nobody has answered. */
  private void look(long now) {
    long next = now + WAIT_NS;
    for (int i = 0; i < active; i++) {
      Session session = sessions.get(i);
      if (session.waits) {
        if (now - session.sentNs >= pace.timeoutNs()) {
          send(session, now);
        }
      } else if (session.askNs <= now) {
        begin(session, now);
      } else {
        next = Math.min(next, session.askNs);
      }
    }
    nextLookNs = next;
  }

  private void begin(Session session, long now) {
    session.sequence++;
    session.firstNs = now;
    session.waits = true;
    send(session, now);
  }

  private void send(Session session, long now) {
    session.sentNs = now;
    byte[] command = commands.get(Math.floorMod(session.id * 31 + session.sequence, KEYS));
    ports.send(hosts.get(session.host), Value.of(session.id, session.sequence, command));
  }

  private static byte[] command(int key) {
    String text = "put k" + key + " ";
    return (text + "x".repeat(VALUE_BYTES - text.length())).getBytes(StandardCharsets.ISO_8859_1);
  }

  private void answered(Value result) {
    long mac = SessionId.mac(result.session());
    int number = SessionId.low(result.session());
    int host = 0;
    while (host < hosts.size() && hosts.get(host).mac() != mac) {
      host++;
    }
    int place = number * hosts.size() + host;
    if (host == hosts.size() || place >= sessions.size()) {
      return;
    }
    Session session = sessions.get(place);
    if (!session.waits || session.sequence != result.sequence()) {
      return;
    }
    long now = System.nanoTime();
    session.waits = false;
    answered++;
    latencies.recordValue(Math.min(LATENCY_MAX_NS, now - session.firstNs));
    silence = Math.max(silence, now - lastNs);
    lastNs = now;
    if (place < active && pace.pauseNs() == 0) {
      begin(session, now);
    } else {
      session.askNs = now + pace.pauseNs();
      nextLookNs = Math.min(nextLookNs, session.askNs);
    }
  }

  @Override
  public void close() {
    closed = true;
    ports.wakeUp();
    running.exceptionally(_ -> null).join(); // The reading that met a failure has thrown it.
    ports.close();
  }
}
