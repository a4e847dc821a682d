package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.log.RequestPiece;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.supervision.HostStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An edge W and members S1 to S3 with a host each, in virtual time and without Paxos: the test
 * orders the requests. Its servers speak any protocol, which those of the simulator do not.
 */
final class Rack {

  static final long MS = 1_000_000;
  static final int VALUE_BYTES_MAX = 1_402;
  private static final String DAMAGE = "damage";
  private static final int IP = Ethernet.HEADER_BYTES;
  private static final long HOP_NS = MS / 20;

  private record Event(long atNs, long order, Runnable action) {}

  final Fabric fabric;
  final Host client;
  final List<HostEvent> events = new ArrayList<>();
  final Map<HostOutput.Count, Integer> counts = new EnumMap<>(HostOutput.Count.class);

  /** What the client has got, on any port. */
  final List<String> replies = new ArrayList<>();

  /** For each of them: the edge, the client of its frame, the source port and the destination. */
  final List<String> routes = new ArrayList<>();

  /** True if the servers are {@link Clockwork}s. The rack then has a client c2 at S3. */
  final boolean isStepped;

  /** The wall clock at the start. */
  long epochNs = 1_800_000_000_000L * MS;

  /** How far each switch's clock is ahead; null if the switches share one clock. */
  @Nullable ToLongFunction<String> aheadNs;

  /** The revision that the operator has chosen. */
  int chosenRevision = Revision.NEWEST;

  /** True if the servers can restart from their files, of which they have none. */
  boolean hasFiles;

  Predicate<String> lacksOption = _ -> false;
  ToIntFunction<String> revisionAt = _ -> Revision.NEWEST;
  Predicate<String> losesTicksOf = _ -> false;

  /** How many were ordered, and sent. */
  int ticks;

  int notes;

  /** The entries that {@link #offer} has led to. */
  long entries;

  long logBytes = HostSetup.LOG_BYTES_DEFAULT;
  @Nullable RequestId requestId;
  @Nullable Pattern mayDiffer;
  Upkeep upkeep = Upkeep.DEFAULT;
  boolean canRestart = true;
  boolean canSave;
  String saveFailure = "";

  /** Why a new server's files cannot become its host's best ones. */
  String keeperFailure = "";

  boolean hasImages;

  /** How long a save pauses its server. */
  long saveNs;

  boolean hasStreams;

  /** How often each note arrives, and the time that each copy takes beside its hop. */
  IntSupplier noteCopies = () -> 1;

  LongSupplier noteDelayNs = () -> 0;
  Predicate<Note> losesNote = _ -> false;

  /** Whether the notes from one switch to another are lost. */
  BiPredicate<String, String> isCut = (_, _) -> false;

  long lookDelayNs;

  /** The time from taking a look to its answer. */
  long lookAgeNs;

  boolean hasQuickCheck = true;

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Map<String, Server> servers = new LinkedHashMap<>();
  private final PriorityQueue<Event> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::order));
  private final Reassembly atClient = new Reassembly();
  private long nowNs;
  private long scheduled;
  private long slot;

  /** {@code programs} makes an empty server's program from its host's name. */
  Rack(String agree, Function<String, Function<String, List<String>>> programs) {
    this(agree, programs, false);
  }

  static Rack stepped() {
    return new Rack("majority", Programs::counter, true);
  }

  Rack(String agree, Function<String, Function<String, List<String>>> programs, boolean isStepped) {
    this.isStepped = isStepped;
    this.fabric =
        TestFabrics.parse(
            "fabric: rack",
            "service: {agree: " + agree + "}",
            "paxos: {members: [S1, S2, S3]}",
            "switches: [W, S1, S2, S3]",
            "hosts:",
            "  - {client: c1, on: W}",
            "  - {service-host: h1, on: S1}",
            "  - {service-host: h2, on: S2}",
            "  - {service-host: h3, on: S3}",
            isStepped ? "  - {client: c2, on: S3}" : "",
            "links: [{between: [W, S1]}, {between: [S1, S2]}, {between: [S2, S3]}]");
    this.client = fabric.host("c1");
    for (String name : List.of("h1", "h2", "h3")) {
      servers.put(name, new Server(this, fabric.host(name), () -> programs.apply(name)));
    }
  }

  /** Starts the switches with the settings that the fields have now. */
  Rack started() {
    fabric.switches().forEach(each -> nodes.put(each.name(), new Node(each.name())));
    nodes.values().forEach(Node::start);
    run(isStepped ? 10 : 1);
    return this;
  }

  Node node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  Server server(String host) {
    return Objects.requireNonNull(servers.get(host));
  }

  HostStatus status(String host) {
    return node(fabric.host(host).attachedTo()).hosts.status().getFirst();
  }

  List<String> events(HostEvent.Kind kind) {
    return events.stream().filter(each -> each.kind() == kind).map(HostEvent::text).toList();
  }

  /** The events of hosts that have failed a proof, or were in doubt. */
  List<String> failedProofs() {
    return Stream.of(HostEvent.Kind.UNPROVEN, HostEvent.Kind.IN_DOUBT)
        .flatMap(kind -> events(kind).stream())
        .toList();
  }

  int count(HostOutput.Count what) {
    return counts.getOrDefault(what, 0);
  }

  /** All hosts count and have the whole log, and their {@link Clockwork}s have the same state. */
  void assertAllInStep() {
    for (String host : servers.keySet()) {
      assertThat(status(host)).matches(HostStatus::hasAll);
      assertThat(server(host).clockwork.hash).isEqualTo(server("h1").clockwork.hash);
    }
  }

  long wallNs() {
    return epochNs + nowNs;
  }

  private boolean hasOption(String switchName) {
    return isStepped && !lacksOption.test(switchName);
  }

  long nowNs() {
    return nowNs;
  }

  void after(long delayNs, Runnable action) {
    agenda.add(new Event(nowNs + delayNs, scheduled++, action));
  }

  void run(long ms) {
    long endNs = nowNs + ms * MS;
    while (!agenda.isEmpty() && agenda.element().atNs() <= endNs) {
      nowNs = agenda.element().atNs();
      agenda.remove().action().run();
    }
    nowNs = endNs;
  }

  /** Runs until the condition holds, and fails after a minute of virtual time. */
  void runUntil(BooleanSupplier condition) {
    for (int ms = 0; !condition.getAsBoolean(); ms++) {
      assertThat(ms).as("the virtual milliseconds of a wait").isLessThan(60_000);
      run(1);
    }
  }

  /** Pauses the servers of these hosts. */
  void stall(String... hosts) {
    Stream.of(hosts).forEach(each -> server(each).stall(true));
  }

  /** Orders a request from the client's port 4000. */
  void send(String request) {
    send(4_000, request);
  }

  void send(int port, String request) {
    send(client, port, 7_000, request);
  }

  void send(Host from, int port, int toPort, String request) {
    byte[] frame =
        Udp.frame(1, 2, from.ipv4(), fabric.service().ipv4(), port, toPort, bytes(request));
    Ipv4.setIdentification(frame, IP, (int) (nowNs / (1_000 * MS)), true);
    byte[] bare = Arrays.copyOfRange(frame, IP, frame.length);
    byte[] packet =
        hasOption(from.attachedTo())
            ? Stamps.stamped(bare, node(from.attachedTo()).stampNs.getAsLong())
            : bare;
    for (byte[] value :
        packet.length <= VALUE_BYTES_MAX
            ? List.of(packet)
            : RequestPiece.cut(packet, port, slot, VALUE_BYTES_MAX).reversed()) {
      order(value);
    }
  }

  byte[] frameOfClient(int port, String request) {
    return Udp.frame(1, 2, client.ipv4(), fabric.service().ipv4(), port, 7_000, bytes(request));
  }

  /** A datagram of the client reaches the edge, which may join it with others. */
  void offer(int port, String request) {
    byte[] frame = frameOfClient(port, request);
    Node edge = node(client.attachedTo());
    edge.act(hosts -> {
      if (hosts.gathers(frame)) {
        hosts.gather(frame);
      } else {
        edge.order(frame);
      }
    });
  }

  void order(byte[] value) {
    long at = slot++;
    nodes.values().forEach(node -> node.deliver(hosts -> hosts.delivered(at, 0, true, value)));
  }

  /** Sends a request, and returns all that the client gets within a third of a second. */
  List<String> ask(String request) {
    replies.clear();
    send(request);
    run(333);
    return List.copyOf(replies);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** A frame of a host reaches its switch. */
  void fromHost(Host host, byte[] frame) {
    after(HOP_NS, () -> node(host.attachedTo()).act(hosts -> hosts.fromHost(frame)));
  }

  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** One switch. */
  final class Node implements HostOutput, HostKeeper {
    final MemoryFiles files = new MemoryFiles();
    private final String name;
    private final long[] registers = new long[ServiceHosts.registers(3)];
    private final List<Consumer<ServiceHosts>> undelivered = new ArrayList<>();
    private boolean lags;
    private int busySteps;
    private long timerNs = Long.MAX_VALUE;
    ServiceHosts hosts;
    boolean damagesNextCheckedImage;
    boolean isOff;
    boolean isDiskFull;

    /** The process is killed just before this write of a register, counted from 1; 0 for never. */
    int killedAtWrite;

    LongSupplier stampNs = () -> 0;

    Node(String name) {
      this.name = name;
      this.hosts = open();
    }

    private ServiceHosts open() {
      InvocationHandler refusing =
          (_, method, arguments) ->
              isDiskFull && List.of("append", "write").contains(method.getName())
                  ? false
                  : method.invoke(files, arguments);
      Class<?>[] type = {HostFiles.class};
      HostFiles disk = (HostFiles) Proxy.newProxyInstance(type[0].getClassLoader(), type, refusing);
      HostSetup.Deterministic sources =
          new HostSetup.Deterministic(
              () -> wallNs() + (aheadNs == null ? 0 : aheadNs.applyAsLong(name)),
              () -> new Step.Seed(name.hashCode(), nowNs),
              hasStreams,
              revisionAt.applyAsInt(name),
              Math.min(chosenRevision, revisionAt.applyAsInt(name)),
              aheadNs == null ? null : new MajorityClock(2));
      stampNs = () -> sources.stampNs(nowNs);
      HostSetup setup =
          new HostSetup(
              logBytes,
              requestId,
              mayDiffer,
              disk,
              this,
              hasOption(name) ? sources : null,
              upkeep,
              false);
      return new ServiceHosts(fabric, name, setup, VALUE_BYTES_MAX, this);
    }

    /** Starts a new process, whose replica goes on with the next slot. */
    void start() {
      isOff = false;
      killedAtWrite = 0;
      timerNs = Long.MAX_VALUE;
      hosts = open();
      act(each -> each.reached(slot));
    }

    /** While on, its replica does not learn what is ordered. */
    void lag(boolean on) {
      lags = on;
      while (!lags && !undelivered.isEmpty()) {
        act(undelivered.removeFirst());
      }
    }

    private void deliver(Consumer<ServiceHosts> delivery) {
      undelivered.add(delivery);
      lag(lags);
    }

    /** The names of its images, the newest last. */
    List<String> images() {
      return files.names().stream()
          .filter(each -> each.startsWith("image"))
          .sorted(Comparator.comparingInt(String::length))
          .toList();
    }

    void damage(String file) {
      files.write(file, 0, bytes(DAMAGE));
    }

    LogStatus log() {
      return Objects.requireNonNull(hosts.logStatus());
    }

    /** Starts as after a power cut that has lost all registers' changes, and the digests. */
    void startAfterPowerCut() {
      Arrays.fill(registers, 0);
      registers[0] = ServiceHosts.setBack(0);
      for (int host = 0; host < 3; host++) {
        registers[ServiceHosts.epochRegister(host)] = 1_024;
      }
      files.names().stream().filter(each -> each.startsWith("replies")).forEach(files::delete);
      servers.keySet().stream()
          .filter(host -> fabric.host(host).attachedTo().equals(name))
          .forEach(host -> server(host).restart());
      start();
      act(ServiceHosts::distrust);
    }

    void act(Consumer<ServiceHosts> action) {
      if (isOff) {
        return;
      }
      try {
        action.accept(hosts);
        hosts.pump();
      } catch (Killed _) {
        isOff = true;
        after(MS, this::start);
        return;
      }
      busySteps = hosts.dueNs() <= nowNs ? busySteps + 1 : 0;
      if (busySteps > 1_000) {
        throw new AssertionError(name + " spins");
      }
      if (hosts.dueNs() < timerNs) {
        long dueNs = Math.max(hosts.dueNs(), nowNs + 1);
        timerNs = dueNs;
        after(dueNs - nowNs, () -> wake(dueNs));
      }
    }

    private void wake(long dueNs) {
      if (timerNs == dueNs) {
        timerNs = Long.MAX_VALUE;
        act(_ -> {});
      }
    }

    @Override
    public long nowNs() {
      return nowNs;
    }

    private void send(String to, long socket, long number, byte[] note) {
      if (note.length > VALUE_BYTES_MAX) {
        throw new AssertionError("a note of " + note.length + " bytes fits no frame");
      }
      notes++;
      if (isCut.test(name, to) || losesNote.test(Note.decode(note, servers.size()))) {
        return;
      }
      int from = fabric.group().node(name);
      for (int left = noteCopies.getAsInt(); left > 0; left--) {
        after(
            HOP_NS + noteDelayNs.getAsLong(),
            () -> node(to).act(each -> each.fromSwitch(from, socket, number, note)));
      }
    }

    @Override
    public void toEdge(Host of, long socket, long number, byte[] note) {
      send(of.attachedTo(), socket, number, note);
    }

    @Override
    public void toMember(int node, byte[] note) {
      send("S" + node, 0, 0, note);
    }

    @Override
    public void toClient(byte[] frame) {
      byte[] whole = whole(atClient, frame);
      if (whole != null) {
        replies.add(text(Udp.payload(whole, Udp.at(whole))));
        routes.add(route(whole, Udp.at(whole)));
      }
    }

    private String route(byte[] frame, int udp) {
      int address = Ipv4.destination(frame, IP);
      return "%s %s %s>%s:%s"
          .formatted(
              name,
              hostName(each -> each.mac() == Ethernet.destination(frame), "nobody"),
              Udp.sourcePort(frame, udp),
              hostName(each -> each.ipv4() == address, Ipv4Address.format(address)),
              Udp.destinationPort(frame, udp));
    }

    private String hostName(Predicate<Host> which, String otherwise) {
      return fabric.hosts().stream().filter(which).map(Host::name).findFirst().orElse(otherwise);
    }

    @Override
    public boolean propose(byte[] tick) {
      if (!losesTicksOf.test(name)) {
        ticks++;
        after(4 * HOP_NS, () -> Rack.this.order(tick));
      }
      return true;
    }

    @Override
    public void order(byte[] frame) {
      byte[] packet = Stamps.stamped(Arrays.copyOfRange(frame, IP, frame.length), wallNs());
      entries++;
      after(4 * HOP_NS, () -> Rack.this.order(packet));
    }

    @Override
    public boolean toHost(Host host, byte[] frame) {
      after(HOP_NS, () -> server(host.name()).receive(frame));
      return true;
    }

    @Override
    public void noted(HostEvent event) {
      events.add(event);
    }

    @Override
    public void count(Count what) {
      counts.merge(what, 1, Integer::sum);
    }

    @Override
    public long register(int index) {
      return registers[index];
    }

    @Override
    public void setRegister(int index, long value) {
      if (killedAtWrite > 0 && --killedAtWrite == 0) {
        throw new Killed();
      }
      registers[index] = value;
    }

    private void later(Runnable callback) {
      after(HOP_NS, () -> act(_ -> callback.run()));
    }

    @Override
    public void look(Host host, Consumer<Look> seen) {
      Runnable look = () -> later(() -> seen.accept(server(host.name()).look()));
      if (lookAgeNs > 0) {
        Look taken = server(host.name()).look();
        after(lookAgeNs, () -> later(() -> seen.accept(taken)));
      } else if (lookDelayNs == 0) {
        look.run();
      } else {
        after(lookDelayNs, look);
      }
    }

    @Override
    public boolean stillRuns(Host host, long socket) {
      return hasQuickCheck && server(host.name()).socket == socket;
    }

    @Override
    public boolean canRestart() {
      return canRestart;
    }

    @Override
    public void caughtUp(Host host, long socket, boolean isProved, Consumer<String> done) {
      if (keeperFailure.isEmpty()) {
        done.accept("");
      } else {
        after(10 * MS, () -> act(_ -> done.accept(keeperFailure)));
      }
    }

    @Override
    public void restart(Host host, Consumer<String> done) {
      server(host.name()).restart();
      later(() -> done.accept(""));
    }

    @Override
    public @Nullable FilesKeeper filesKeeper() {
      return hasFiles ? new NoFiles(Rack.this, files, this::later) : null;
    }

    @Override
    public boolean canSave() {
      return canSave;
    }

    @Override
    public void save(Host host, String file, Consumer<String> done) {
      files.append(file, bytes(server(host.name()).save()));
      after(saveNs, () -> later(() -> done.accept(saveFailure)));
    }

    @Override
    public boolean hasImages() {
      return hasImages;
    }

    @Override
    public String outputOf(Host host) {
      return host.name() + ".log";
    }

    @Override
    public void checkImage(String file, Consumer<String> done) {
      boolean isDamaged = text(files.read(file, 0, Integer.MAX_VALUE)).startsWith(DAMAGE);
      if (damagesNextCheckedImage) {
        damagesNextCheckedImage = false;
        damage(file);
      }
      later(() -> done.accept(isDamaged ? "it is damaged" : ""));
    }

    @Override
    public void load(Host host, String file, Consumer<String> done) {
      String state = text(files.read(file, 0, Integer.MAX_VALUE));
      boolean isDamaged = state.startsWith(DAMAGE);
      if (!isDamaged) {
        server(host.name()).load(state);
      }
      later(() -> done.accept(isDamaged ? "it is damaged" : ""));
    }
  }

  /** The datagram that this frame is or completes, which must be intact; null if there is none. */
  byte @Nullable [] whole(Reassembly fragments, byte[] frame) {
    if (frame.length - IP > fabric.mtuBytes()) {
      throw new AssertionError("a frame of " + frame.length + " bytes fits no link");
    }
    byte[] whole = Ipv4.isFragment(frame, IP) ? fragments.add(frame, IP, nowNs) : frame;
    if (whole != null && !Udp.isIntact(whole, IP, Udp.at(whole))) {
      throw new AssertionError("a datagram is damaged");
    }
    return whole;
  }
}
