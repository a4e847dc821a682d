package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.live.ClientCodec.Server;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Host;
import io.quorate.ovs.port.Affinity;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.LiveFabric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The services that {@link LiveTable} compares. Each is started by {@code quorate live up} and
 * warmed up when it is first needed.
 */
final class LiveContenders implements AutoCloseable {

  /** With one worker thread, since it has no more under the log's clock. */
  private static final String MEMCACHED = "exec memcached -u nobody -p 0 -t 1 -U ";

  /** A shipped fabric, and the durability that it is given. */
  enum Setup {
    VOLATILE("state machine", "wan-three-kv", "volatile"),
    DURABLE("state machine, durable", "wan-three-kv", "durable"),
    FIVE_MEMBERS("state machine, five members", "leaf-spine-five-kv", "volatile"),
    THREE_HOSTS("packets, three hosts", "wan-three", "volatile"),
    DURABLE_THREE_HOSTS("packets, three hosts, durable", "wan-three", "durable"),
    DURABLE_NINE_HOSTS("packets, nine hosts, durable", "wan-three", "durable");

    final String title;
    private final String file;
    private final String durability;

    Setup(String title, String file, String durability) {
      this.title = title;
      this.file = file;
      this.durability = durability;
    }

    private boolean hasThreeHosts() {
      return this == THREE_HOSTS || this == DURABLE_THREE_HOSTS;
    }
  }

  private final Path checkout;
  private final Path disk;
  private final Path folder;
  private final Map<String, Entrant> byTitle = new HashMap<>();
  private final List<Testbed> testbeds = new ArrayList<>();

  /** Logs are kept in the folder {@code disk}. */
  LiveContenders(Path checkout, Path disk) throws IOException {
    this.checkout = checkout;
    this.disk = disk;
    this.folder = Files.createTempDirectory(disk, "qb");
  }

  /** With these options of {@code live up}. */
  Entrant inSwitches(Setup setup, String... options) {
    return enter(
        String.join(" ", setup.title, String.join(" ", options)).strip(),
        () -> launch(checkout, text(checkout, setup), options),
        live -> ClientCodec.of(live.fabric()));
  }

  /** As another checkout runs it. */
  Entrant beside(Path other, Setup setup) {
    return enter(
        setup.title + ", other checkout",
        () -> launch(other, text(other, setup)),
        live -> ClientCodec.of(live.fabric()));
  }

  /** The volatile group on end hosts, with these options of {@code live up}. */
  Entrant onHosts(String... options) {
    return baseline("state machine on end hosts", Baseline.HOSTS, options);
  }

  /** The state machine alone, on the leader's host. */
  Entrant unreplicatedMachine() {
    return baseline("state machine, unreplicated", Baseline.UNREPLICATED);
  }

  private Entrant baseline(String title, Baseline baseline, String... options) {
    List<String> all = new ArrayList<>(List.of("--baseline", baseline.word()));
    all.addAll(List.of(options));
    return enter(
        String.join(" ", title, String.join(" ", options)).strip(),
        () -> launch(checkout, text(checkout, Setup.VOLATILE), all.toArray(String[]::new)),
        live -> ClientCodec.of(live.fabric()));
  }

  /** The built-in server of one service host, which clients reach through the same switches. */
  Entrant unreplicatedServer() {
    return enter(
        "packets, unreplicated",
        this::forwarding,
        live ->
            new ClientCodec.ServicePackets(
                Server.on(firstHost(live), live.fabric().service().udpPort())));
  }

  /** On the hosts of a setup with packets, as a checkout runs it with these options. */
  Entrant memcached(Path by, Setup setup, String options) {
    return enter(
        setup.title.replace("packets", "memcached")
            + " "
            + options
            + (by.equals(checkout) ? "" : ", other checkout"),
        () ->
            launch(
                by,
                text(by, setup),
                Stream.concat(
                        Stream.of("--server", MEMCACHED + "$SERVICE_PORT"),
                        Stream.of(options.split(" ")))
                    .toArray(String[]::new)),
        live -> new ClientCodec.Memcached(Server.of(live.fabric().service())));
  }

  /** The unit of speed: one memcached on the last processor, whose clients have the others. */
  Entrant oneMemcached() {
    int[] all = Affinity.allowed();
    Entrant unit = bareMemcached("one memcached", "taskset", "-c", "" + all[all.length - 1]);
    unit.clients().keepOn(Arrays.copyOf(all, Math.max(1, all.length - 1)));
    return unit;
  }

  /** One memcached that Linux may also run on the processor of its clients. */
  Entrant unpinnedMemcached() {
    return bareMemcached("one memcached, on any processor");
  }

  /** It has a port of its own, so that nothing of Quorate's watches it. */
  private Entrant bareMemcached(String title, String... launcher) {
    return enter(
        title,
        this::forwarding,
        live -> {
          Server server = Server.on(firstHost(live), live.fabric().service().udpPort() + 1);
          List<String> command = new ArrayList<>(List.of(launcher));
          command.addAll(List.of("sh", "-c", MEMCACHED + server.port()));
          var _ = live.startOn(firstHost(live).name(), "memcached", command);
          return new ClientCodec.Memcached(server);
        });
  }

  private static Host firstHost(LiveFabric live) {
    return BareServers.hosts(live.fabric()).getFirst();
  }

  private Testbed forwarding() {
    return launch(checkout, BareServers.forwarding(text(checkout, Setup.THREE_HOSTS)));
  }

  private Testbed launch(Path by, String fabric, String... options) {
    List<String> all = new ArrayList<>(Testbed.TUNED);
    all.addAll(List.of(options));
    Testbed testbed = Testbed.launch(by, write(fabric), disk, all);
    testbeds.add(testbed);
    if (testbed.live.datapath() != DatapathKind.XDP && !List.of(options).contains("--datapath")) {
      System.out.println("This machine has no XDP cache, so expect far lower figures.");
    }
    return testbed;
  }

  private Entrant enter(
      String title, Supplier<Testbed> fabric, Function<LiveFabric, ClientCodec> service) {
    return byTitle.computeIfAbsent(
        title,
        _ -> {
          Testbed testbed = fabric.get();
          LoadGenerator clients = new LoadGenerator(testbed.live, service.apply(testbed.live));
          Entrant entrant =
              new Entrant(title, testbed, clients, testbed.live.fabric().flows().isEmpty());
          entrant.warmUp();
          return entrant;
        });
  }

  /** Elections are slow, so that a compiler or a pause does not move the leader. */
  private static String text(Path of, Setup setup) {
    return UncheckedIo.get(() -> Files.readString(of.resolve("fabrics/" + setup.file + ".yaml")))
        .replaceFirst("(?m)^  durability: .*\n", "")
        .replaceFirst("(?m)^paxos:$", "paxos:\n  durability: " + setup.durability)
        .replaceAll("(\\[h\\d), h\\d, h\\d", setup.hasThreeHosts() ? "$1" : "$0")
        .replaceFirst("(?m)^  disk: .*\n", "")
        .replaceFirst("(?m)^  election: .*", "  election: 1000..2000 ticks");
  }

  private Path write(String fabric) {
    return UncheckedIo.get(
        () -> Files.writeString(Files.createTempFile(folder, "fabric", ".yaml"), fabric));
  }

  @Override
  public void close() throws IOException {
    byTitle.values().forEach(each -> each.clients().close());
    testbeds.forEach(Testbed::close);
    FileTrees.delete(folder);
  }
}
