package io.quorate.fabric.controller;

import static io.quorate.fabric.controller.TestNetwork.campusWithApp;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.AddressLease;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.fixture.Rounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The controller runs only what a change affects, and gets what a computation from nothing does.
 */
final class IncrementalTest {

  private static final int TABLE = 15;

  private record Tag(String key, int value) {}

  /**
   * Stores what a frame's text says: {@code KEY VALUE}, {@code KEY VALUE SECONDS} or {@code KEY}.
   */
  private record Scripted(BiConsumer<Table, SwitchView> fill)
      implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      fill.accept(own, now);
    }

    @Override
    public List<Tag> factsOf(String key, String value, NoConfig config) {
      return key.startsWith("t") ? List.of(new Tag(key.substring(0, 2), number(value))) : List.of();
    }

    @Override
    public List<Tag> facts(FabricView now, NoConfig config) {
      return now.port("A:B").up() && now.store().containsKey("a1")
          ? List.of(new Tag("t1", 1))
          : List.of();
    }

    @Override
    public Reaction packetIn(Packet packet, SwitchView now, NoConfig config) {
      Reaction reaction = new Reaction();
      String text = new String(packet.frame(), StandardCharsets.US_ASCII);
      for (String write : text.substring(Ethernet.HEADER_BYTES).split(",", -1)) {
        String[] words = write.split(" ", -1);
        switch (words.length) {
          case 1 -> reaction.remove(words[0]);
          case 2 -> reaction.put(words[0], words[1]);
          default -> reaction.put(words[0], words[1], Duration.ofSeconds(number(words[2])));
        }
      }
      return reaction;
    }
  }

  /** Fails when told to. */
  private static final class Flaky implements Store {
    final Store saved = Store.inMemory();
    final List<Integer> changeSizes = new ArrayList<>();
    boolean failing;

    @Override
    public List<Item> load(String app) {
      return saved.load(app);
    }

    @Override
    public void save(String app, List<Item> items) {
      throw new AssertionError("the controller saves changes");
    }

    @Override
    public void change(String app, List<Item> put, List<String> removed, Supplier<List<Item>> all) {
      if (failing) {
        throw new UncheckedIOException(new IOException("full"));
      }
      changeSizes.add(put.size() + removed.size());
      saved.change(app, put, removed, all);
      assertThat(saved.load(app)).containsExactlyInAnyOrderElementsOf(all.get());
    }
  }

  private final Flaky store = new Flaky();
  private final Fabric fabric = TestNetwork.parse(campusWithApp("Scripted", ""));
  private long nowNs;

  private static int number(String text) {
    return Integer.parseInt(text);
  }

  private TestNetwork start(BiConsumer<Table, SwitchView> fill, Store with) {
    nowNs = 0;
    return new TestNetwork(fabric, SwitchApps.shipped().with(new Scripted(fill)), with);
  }

  private Output write(Controller controller, String writes) {
    byte[] frame = (" ".repeat(Ethernet.HEADER_BYTES) + writes).getBytes(StandardCharsets.US_ASCII);
    return controller.packetIn("A", 1, TABLE, frame, nowNs);
  }

  /** Reads the view in every way. The value 9 makes it throw, and 8 may make entries conflict. */
  private static void useEverything(Table own, SwitchView now) {
    int mode = number(now.store().getOrDefault("a0", "0"));
    own.forEachStored(
        "b",
        (key, value) -> {
          if (value.equals("9")) {
            throw new IllegalStateException("unlucky");
          }
          own.add(100, "tcp,tp_dst=" + value, own.limit(number(value), 5), "output:" + (mode + 1));
          own.forEachStored(
              "c" + key.substring(1),
              (_, inner) -> own.add(101, "tcp,tp_src=" + inner + ",tp_dst=" + value, "drop"));
        });
    own.forEachStored(
        "a",
        (key, value) ->
            own.add(
                100,
                "tcp,tp_dst=" + (value.equals("8") ? 80 : 90),
                "output:" + (value.equals("8") ? key.substring(1) + 1 : 1)));
    own.forEachFact(
        Tag.class,
        tag -> {
          own.addGroup("group_id=" + tag.value() + ",type=all,bucket=output:1");
          int others = now.facts(Tag.class, tag.key()).getFirst().value();
          own.add(200 + others, "udp,tp_dst=" + tag.value(), "group:" + tag.value());
        });
    own.forEachPort(port -> {
      String scope = port.up() + " " + now.shared(IncrementalTest::keysBelow, "b2");
      own.add(300, "arp,in_port=" + port.name(), own.learn(scope, "eth_src"));
    });
    own.piece(() -> own.add(400 + now.hosts().size() + now.liveLinks().size(), "ipv6", "drop"));
    own.forEachFact(
        AddressLease.class, lease -> own.add(500, "ip,nw_src=" + lease.ip(), own.next()));
    if (mode == 7) {
      own.add(600, "icmp,icmp_type=" + own.lines().size(), "drop");
    }
  }

  private static int keysBelow(FabricView now, String key) {
    return now.store().headMap(key).size() / 2;
  }

  @Test
  void aViewOfTheStoreIsAnInputOfWhoeverReadsIt() {
    List<BiFunction<FabricView, String, Collection<?>>> views =
        List.of(
            (now, key) -> now.store().tailMap(key).keySet(),
            (now, key) -> now.store().headMap(key + "z").values(),
            (now, key) -> now.store().subMap(key, key + "z").entrySet(),
            (now, _) -> now.store().entrySet());
    for (BiFunction<FabricView, String, Collection<?>> view : views) {
      Controller controller =
          start(
                  (own, now) -> own.add(200 + now.shared(view, "k").size(), "udp", "drop"),
                  Store.inMemory())
              .controller;
      write(controller, "k 1");
      assertThat(controller.desired("A").flows())
          .anyMatch(flow -> flow.table() == TABLE && flow.priority() == 201);
    }
  }

  @org.junit.jupiter.api.Tag("long")
  @Test
  void theResultEqualsAComputationFromNothing() {
    int refused = 0;
    for (int seed = 1; seed <= Rounds.of(4); seed++) {
      Random random = new Random(seed);
      Flaky flaky = new Flaky();
      TestNetwork net = start(IncrementalTest::useEverything, flaky);
      for (int step = 0; step < 25; step++) {
        // Many events in a row, so that no computation from nothing hides what one has missed.
        for (int event = random.nextInt(20); event >= 0; event--) {
          flaky.failing = random.nextInt(10) == 0;
          randomEvent(net, random);
        }
        assertFromNothing(net, "seed " + seed + ", step " + step);
      }
      refused += net.problems.size();
    }
    assertThat(refused).as("reactions that were withdrawn").isPositive();
  }

  private void randomEvent(TestNetwork net, Random random) {
    switch (random.nextInt(8)) {
      case 0 -> {
        Link link = fabric.links().get(random.nextInt(fabric.links().size()));
        net.link(link.a(), link.b(), random.nextInt(3) > 0);
      }
      case 1 -> {
        int seconds = random.nextInt(10) == 0 ? 600 : 2;
        nowNs += seconds * 1_000_000_000L;
        net.pass(seconds);
      }
      case 2 -> lease(net, net.mac("laptop") + 2L * random.nextInt(2), 101 + random.nextInt(2));
      case 3 -> net.send("a1", net.udp("a1", TestNetwork.ROUTER, "10.0.2.50", 9));
      default -> net.apply(write(net.controller, randomWrite(random) + "," + randomWrite(random)));
    }
  }

  private static String randomWrite(Random random) {
    String key = "" + "abct".charAt(random.nextInt(4)) + random.nextInt(3);
    key += key.charAt(0) > 'b' ? random.nextInt(2) : "";
    String value = " " + (1 + random.nextInt(9));
    return key + List.of("", value, value, value + " 3").get(random.nextInt(4));
  }

  private static void lease(TestNetwork net, long mac, int host) {
    Dhcp request =
        Dhcp.of(Dhcp.REQUEST, 7, mac)
            .with(Dhcp.REQUESTED_ADDRESS, Ipv4Address.parse("10.0.1." + host))
            .with(Dhcp.SERVER_ID, Ipv4Address.parse("10.0.1.1"));
    for (Dhcp message : List.of(Dhcp.of(Dhcp.DISCOVER, 7, mac), request)) {
      net.send("laptop", Udp.frame(MacAddress.BROADCAST, mac, 0, -1, 68, 67, message.encode()));
    }
  }

  /** A reconfiguration computes everything from nothing, for the same links and stores. */
  private void assertFromNothing(TestNetwork net, String where) {
    List<String> names = fabric.switches().stream().map(Switch::name).toList();
    List<Entries> incremental = names.stream().map(net.controller::desired).toList();
    assertThat(net.controller.reconfigure(fabric, nowNs).updates()).as(where).isEmpty();
    assertThat(names.stream().map(net.controller::desired).toList().equals(incremental))
        .as("the same entries in the same order, " + where)
        .isTrue();
    for (String name : names) {
      Update repair = net.controller.sync(name, Entries.of(net.pipeline(name)));
      assertThat(repair.isEmpty()).as("%s: %s", where, repair).isTrue();
    }
  }

  @Test
  void aChangeRunsSavesAndSendsOnlyItsOwnPiece() {
    List<String> runs = new ArrayList<>();
    Controller controller =
        start(
                (own, now) -> {
                  runs.add("table");
                  own.forEachStored(
                      "b",
                      (key, value) -> {
                        runs.add(key);
                        String to = now.store().getOrDefault("c" + value, "1");
                        own.add(100, "tcp,tp_dst=" + value, "output:" + to);
                      });
                },
                store)
            .controller;
    write(controller, "b1 1,b2 2,b3 3");
    for (String change : List.of("b4 4", "c4 2", "b4 5")) {
      runs.clear();
      assertThat(write(controller, change).updates())
          .hasSize(3)
          .allSatisfy(update -> assertThat(update.add().flows()).hasSize(1));
      assertThat(runs).containsExactly("b4", "b4", "b4");
      assertThat(store.changeSizes).last().isEqualTo(1);
    }
    runs.clear();
    write(controller, "b1,c9 1,b2 2 60");
    controller.portStatus("A", 1, false, 0);
    assertThat(runs).isEmpty();
  }

  @Test
  void aSharedValueIsComputedOnceAndRunsItsReadersOnlyIfItDiffers() {
    List<String> runs = new ArrayList<>();
    BiFunction<FabricView, String, Integer> pairs =
        (view, key) -> {
          runs.add("shared");
          return keysBelow(view, key);
        };
    Controller controller =
        start((_, now) -> runs.add("table " + now.shared(pairs, "z")), store).controller;
    runs.clear();
    write(controller, "b1 1");
    write(controller, "b2 1");
    assertThat(runs).containsExactly("shared", "shared", "table 1", "table 1", "table 1");
  }

  @Test
  void aTableWithAFailedPieceStaysWholeUntilThePieceRecovers() {
    TestNetwork net =
        start(
            (own, now) -> {
              own.piece(() -> own.add(100 + now.liveLinks().size(), "ip", "drop"));
              own.piece(() -> own.add(100, now.port("A:B").up() ? "arp" : "nonsense", "drop"));
            },
            store);
    Supplier<List<Flow>> table =
        () ->
            net.controller.desired("C").flows().stream()
                .filter(flow -> flow.table() == TABLE)
                .toList();
    List<Flow> before = table.get();
    net.link("A", "B", false);
    net.link("C", "c1", false);
    assertThat(net.problems).isNotEmpty().allMatch(line -> line.contains("nonsense"));
    assertThat(table.get()).containsExactlyInAnyOrderElementsOf(before);
    net.link("A", "B", true);
    assertThat(table.get()).isNotEqualTo(before);
    assertFromNothing(net, "after the recovery");
  }
}
