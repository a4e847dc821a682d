package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A host of a {@link Rack}, with its link and its server. */
final class Server {

  private static final int IP = Ethernet.HEADER_BYTES;

  /** Between the requests of a saved state. */
  private static final String SEPARATOR = "<next>";

  /** The present server of a {@link Rack#stepped} rack. */
  Clockwork clockwork = new Clockwork();

  SteppedServer steps = new SteppedServer(clockwork);
  Consumer<Clockwork> onStart = _ -> {};

  /** Added to each report. */
  int signs;

  int loads;

  /** The server ends, or hangs, at a datagram that matches. */
  Predicate<String> endsAt = _ -> false;

  Predicate<String> hangsAt = _ -> false;
  private boolean hangs;

  /** The datagrams of steps that the present server has had, which serve as its image. */
  private final List<String> taken = new ArrayList<>();

  /** Those that the starts of all its servers have named. */
  final Set<Integer> revisions = new TreeSet<>();

  /** The time in the latest start. */
  long startNs;

  /** Whether the link doubles a frame, in either direction. */
  BooleanSupplier doubles = () -> false;

  /** The requests that the present server has handled. */
  final List<String> handled = new ArrayList<>();

  /** The link loses the requests and replies that match. */
  Predicate<String> loses = _ -> false;

  /** While true, datagrams wait in the host, as for ARP. They leave with the next one. */
  boolean holdsBack;

  /** The time between two datagrams that the server sends. */
  long stepNs = Rack.MS / 100;

  /** Counts the server's starts; 0 while it is down. */
  long socket = 1;

  /** All datagrams that the host has read. */
  long received;

  /** The time that frames take to the host, in their order. */
  long delayNs;

  /** True if the socket outlives a server, and if each client has one, the latest read first. */
  boolean keepsSocket;

  boolean isConnected;
  boolean isRemnant;
  String keptFile = "";
  int bufferBytes = HostKeeper.Look.DEFAULT_BUFFER_BYTES;

  /** The most requests that have waited for the present server at once. */
  int waitedMax;

  long starts = 1;

  /** How many requests have arrived while it was busy. */
  int queued;

  private long sent;
  private long probes;
  private long arrivalNs;
  private final Rack rack;
  private final Host host;
  private final Supplier<Function<String, List<String>>> programs;
  private final Reassembly fragments = new Reassembly();
  private final ArrayDeque<byte[]> queue = new ArrayDeque<>();
  private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
  private Function<String, List<String>> program;
  private boolean isStalled;
  private boolean isBusy;
  private int identification;

  Server(Rack rack, Host host, Supplier<Function<String, List<String>>> programs) {
    this.rack = rack;
    this.host = host;
    this.programs = programs;
    this.program = programs.get();
  }

  HostKeeper.Look look() {
    return new HostKeeper.Look(
        socket,
        !queue.isEmpty(),
        received,
        sent,
        probes,
        isConnected,
        isRemnant,
        keptFile,
        bufferBytes);
  }

  void restart() {
    socket = ++starts;
    if (!keepsSocket) {
      queue.clear();
    }
    handled.clear();
    taken.clear();
    hangs = false;
    waitedMax = 0;
    isRemnant = false;
    program = programs.get();
    clockwork = new Clockwork();
    onStart.accept(clockwork);
    steps = new SteppedServer(clockwork);
    serve();
  }

  void stall(boolean on) {
    isStalled = on;
    serve();
  }

  List<String> handle(String request) {
    handled.add(request);
    return program.apply(request);
  }

  String save() {
    if (rack.hasImages) {
      return String.join(SEPARATOR, taken);
    }
    return rack.isStepped
        ? steps.nowNs() + " " + clockwork.count + " " + clockwork.hash
        : String.join(SEPARATOR, handled);
  }

  void load(String saved) {
    loads++;
    if (rack.hasImages) {
      clockwork = new Clockwork();
      steps = new SteppedServer(clockwork);
      taken.clear();
      Arrays.stream(saved.split(SEPARATOR, -1)).forEach(each -> reports(Rack.bytes(each)));
    } else if (rack.isStepped) {
      long[] numbers = Arrays.stream(saved.split(" ", -1)).mapToLong(Long::parseLong).toArray();
      assertThat(steps.nowNs()).as("the time of a load").isEqualTo(numbers[0]);
      clockwork.count = numbers[1];
      clockwork.hash = numbers[2];
    } else {
      Arrays.stream(saved.split(SEPARATOR, -1)).forEach(this::handle);
    }
  }

  private List<String> reports(byte[] step) {
    if (rack.hasImages) {
      taken.add(Rack.text(step));
    }
    Step decoded = Step.decode(step);
    if (decoded != null && decoded.kind() == Step.Kind.START) {
      revisions.add(decoded.revision());
      startNs = decoded.timeNs();
    }
    return steps.receive(step).stream()
        .map(each ->
            new StepReport(
                each.state(),
                each.index(),
                each.signs() | signs,
                each.number(),
                each.timerNs(),
                each.datagram()))
        .map(each -> Rack.text(each.encode()))
        .toList();
  }

  void receive(byte[] frame) {
    arrivalNs = Math.max(arrivalNs, rack.nowNs() + delayNs);
    rack.after(arrivalNs - rack.nowNs(), () -> take(frame));
    if (doubles.getAsBoolean()) {
      receive(frame);
    }
  }

  private void take(byte[] frame) {
    if (Ipv4.protocol(frame, IP) == Ipv4.PROTOCOL_ICMP) {
      probes += loses.test("probe") ? 0 : 1;
      return;
    }
    byte[] whole = rack.whole(fragments, frame);
    if (whole != null && socket != 0 && !loses.test(payload(whole))) {
      queued += isBusy ? 1 : 0;
      queue.add(whole);
      if (queue.size() > 256) {
        throw new AssertionError("the socket of " + host.name() + " overflows");
      }
      serve();
      waitedMax = Math.max(waitedMax, queue.size());
    }
  }

  private static String payload(byte[] frame) {
    return Rack.text(Udp.payload(frame, Udp.at(frame)));
  }

  private void serve() {
    if (isStalled || hangs || isBusy || queue.isEmpty()) {
      return;
    }
    byte[] request = isConnected ? queue.removeLast() : queue.remove();
    received++;
    hangs = hangsAt.test(payload(request));
    if (hangs || endsAt.test(payload(request))) {
      socket = hangs ? socket : 0;
      queue.clear();
      return;
    }
    isBusy = true;
    long busyNs = 0;
    String text = payload(request);
    for (String reply : rack.isStepped ? reports(Rack.bytes(text)) : handle(text)) {
      busyNs += stepNs;
      rack.after(busyNs, () -> send(7_000, Udp.sourcePort(request, Udp.at(request)), reply));
    }
    rack.after(
        busyNs,
        () -> {
          isBusy = false;
          serve();
        });
  }

  void send(int from, int to, String text) {
    byte[] frame =
        Udp.frame(1, host.mac(), host.ipv4(), rack.client.ipv4(), from, to, Rack.bytes(text));
    Ipv4.setIdentification(frame, IP, ++identification & 0xffff, false);
    sent++;
    if (!loses.test(text)) {
      unsent.addAll(Ipv4.fragments(frame, IP, 1_500));
    }
    flush();
  }

  void flush() {
    while (!holdsBack && !unsent.isEmpty()) {
      rack.fromHost(host, doubles.getAsBoolean() ? unsent.element() : unsent.remove());
    }
  }
}
