package io.quorate.fabric.controller;

import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static io.quorate.fabric.controller.TestNetwork.campusWithApp;
import static io.quorate.fabric.controller.TestNetwork.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.apps.ClassifierApp;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowEntry;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Differences, synchronisation, overridden gotos, and apps that fail. */
final class ControllerTest {

  private record Custom(BiConsumer<Table, SwitchView> fill)
      implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      fill.accept(own, now);
    }

    @Override
    public Reaction packetIn(Packet packet, SwitchView now, NoConfig config) {
      return new Reaction()
          .put("port", "" + packet.destinationPort().orElseThrow())
          .reply(packet, packet.frame());
    }
  }

  private static TestNetwork start(String text, SwitchApp<?> app) {
    return new TestNetwork(parse(text), SwitchApps.shipped().with(app), Store.inMemory());
  }

  private static Update sync(TestNetwork net) {
    return net.controller.sync("A", Entries.of(net.pipeline("A")));
  }

  private static Fabric sampled(int oneIn) {
    return parse(
        CAMPUS
            + "sampling: {flows: [{name: web, match: udp, one-in: %d}, {name: lost, match: dropped, one-in: 1}]}"
                .formatted(oneIn));
  }

  @Test
  void aChangedSamplingRateReplacesOneEntryOfARealSwitch() {
    Controller controller = Controller.withSamplerEntries(sampled(64), Store.inMemory(), 0);
    assertThat(controller.reconfigure(sampled(5), 0).updates())
        .hasSize(3)
        .allSatisfy(update -> {
          assertThat(update.add().flows()).singleElement().asString().contains("probability=13107");
          assertThat(update.remove().flows()).isEmpty();
        });
  }

  /** L2 and DNAT search their tables several times; the end of one search is no drop. */
  @Test
  void aRealSwitchSamplesNoDropOfAFrameThatArrives() {
    Fabric fabric = sampled(64);
    TestNetwork net = new TestNetwork(fabric, SwitchApps.shipped(), Store.inMemory());
    Controller real = Controller.withSamplerEntries(fabric, Store.inMemory(), 0);
    List<String> switches = fabric.switches().stream().map(Switch::name).toList();
    switches.forEach(
        name -> real.sync(name, Entries.of(net.pipeline(name))).applyTo(net.pipeline(name), 0));
    IntToLongFunction pool =
        id ->
            switches.stream()
                .flatMap(name -> net.pipeline(name).entries().stream())
                .filter(entry -> SamplerTables.samplerId(entry.flow().table()) == id)
                .mapToLong(FlowEntry::packets)
                .sum();

    assertThat(net.broadcast("a1")).contains("b1", "c1");
    assertThat(net.unicast("b1", "c1")).contains("c1");
    assertThat(net.unicast("c2", "b2")).contains("b2");
    assertThat(
            net.send(
                "c2",
                Udp.frame(
                    net.mac("b2"),
                    net.mac("c2"),
                    net.ip("c2"),
                    net.ip("b2"),
                    5353,
                    9,
                    new byte[1])))
        .contains("b2");
    assertThat(pool.applyAsLong(1)).isPositive();
    assertThat(pool.applyAsLong(2)).isZero();

    assertThat(net.send("guest", net.udp("guest", TestNetwork.ROUTER, "a1", 9))).isEmpty();
    assertThat(pool.applyAsLong(2)).isEqualTo(1);
  }

  @Test
  void onlyDifferencesTravelAndABrokenPipelineChangesNothing() {
    TestNetwork net = new TestNetwork(CAMPUS);
    assertThatThrownBy(
            () -> net.controller.reconfigure(parse(campusWith("2.1/24, vlan: 20", "2.1/24")), 0))
        .isInstanceOf(BadFile.class);
    assertThat(sync(net).isEmpty()).isTrue();
    assertThat(net.controller.reconfigure(parse(CAMPUS), 0).updates()).isEmpty();
    assertThat(net.controller.reconfigure(parse(campusWith("16.5.0", "16.6.0")), 0).updates())
        .hasSize(3)
        .allSatisfy(update -> {
          assertThat(update.add().flows()).singleElement().asString().contains("172.16.6.0/24");
          assertThat(update.remove().flows()).singleElement().asString().contains("172.16.5.0/24");
          assertThat(update.staleCookies()).isEmpty();
        });
  }

  @Test
  void aSyncAlsoDeletesWhatAnOutdatedEntryLearnsAfterTheTablesWereRead() {
    TestNetwork net = new TestNetwork(CAMPUS);
    List<Flow> flows = new ArrayList<>(Entries.of(net.pipeline("A")).flows());
    flows.add(
        FlowSyntax.flow(
            "cookie=0xa990,table=0,priority=7,actions=learn(table=10,cookie=0xa99100000001,dl_dst=dl_src)",
            Names.NONE));

    assertThat(net.controller.sync("A", new Entries(List.of(), flows)).staleCookies())
        .containsExactly(0xa99100000001L);
  }

  @Test
  void anInsertedAppChangesOneGotoAndTakesAFreeRegister() {
    TestNetwork net =
        start(
            CAMPUS,
            new Custom((own, _) -> own.add(100, "ip", own.register("stage").set(3), own.next())));
    net.broadcast("c1");
    Output output = net.controller.reconfigure(parse(campusWithApp("Custom", "")), 0);
    assertThat(output.updates().getFirst().add().flows())
        .extracting(Flow::table)
        .containsExactly(14, 15, 15);
    net.apply(output);
    assertThat(net.unicast("a1", "c1")).containsExactly("c1");
  }

  @Test
  void theAppsOfTheCampusLeaveTenRegisters() {
    assertThat(withRegisters(10).broadcast("a1")).containsExactly("b1", "c1", "laptop");
    assertThatThrownBy(() -> withRegisters(11)).hasMessageContaining("no register is left");
  }

  private static TestNetwork withRegisters(int count) {
    return start(
        campusWithApp("Custom", ""),
        new Custom((own, _) -> {
          String[] marks = new String[count];
          Arrays.setAll(marks, n -> own.register("mark " + n).set(1));
          own.add(100, "ip", Table.join(marks), own.next());
        }));
  }

  @Test
  void aRenumberedAppLeavesNothingBehind() {
    TestNetwork net = new TestNetwork(CAMPUS);
    net.broadcast("c1");
    net.apply(
        net.controller.reconfigure(
            parse(campusWith("table: 16", "table: 17").replace("table: 20", "table: 21")), 0));
    assertThat(Entries.of(net.pipeline("A")).flows())
        .extracting(Flow::table)
        .containsOnly(0, 10, 12, 14, 17, 18, 21);
    assertThat(net.pipeline("A").meters())
        .extracting(Meter::id)
        .contains(1012L, 1021L)
        .noneMatch(id -> id == 1020 || id / 100 == 420);
  }

  @Test
  void syncRepairsASwitchAndKeepsWhatIsValid() {
    TestNetwork net =
        new TestNetwork(CAMPUS + "flows: ['add-flow A table=0,priority=999,tcp,actions=drop']\n");
    net.broadcast("a1");
    net.broadcast("c1");
    net.cut.add("A");
    net.link("B", "C", false);
    net.pipeline("A").delete(0, Match.ANY);
    net.pipeline("A").add(FlowSyntax.flow("actions=drop", Names.NONE), 0);
    sync(net).applyTo(net.pipeline("A"), 0);
    assertThat(net.learned("A", 16))
        .singleElement()
        .asString()
        .contains(MacAddress.format(net.mac("a1")));
    assertThat(net.pipeline("A").dump(Names.NONE)).contains("priority=999");
    assertThat(net.unicast("a1", "c1")).contains("c1");

    Flow lost = net.controller.desired("A").flows().getFirst();
    assertThat(net.controller.flowRemoved("A", lost, 0).updates().getFirst().add().flows())
        .containsExactly(lost);
    assertThat(net.controller.flowRemoved("A", net.learned("A", 16).getFirst(), 0).updates())
        .isEmpty();
  }

  @Test
  void gotosAreOverriddenByInheritanceOrByAFunction() {
    BiConsumer<Table, SwitchView> gotos = (own, _) -> own.add(1, "dl_src=a1", own.next());
    ClassifierApp subclass =
        new ClassifierApp() {
          @Override
          public void addGotos(Table own, SwitchView now, NoConfig config) {
            gotos.accept(own, now);
          }
        };
    for (SwitchApps apps :
        List.of(
            SwitchApps.shipped().with(subclass),
            SwitchApps.shipped().withGotos("classifier", gotos))) {
      TestNetwork net = new TestNetwork(parse(CAMPUS), apps, Store.inMemory());
      assertThat(net.broadcast("a1")).hasSize(3);
      assertThat(net.broadcast("b1")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ip | goto_table:20 | outside the app's goto and lookup
          ip | clone(resubmit(,0)) | outside the app's goto and lookup
          ip | learn(table=16,eth_dst) | use Table.learn
          ip | group:5 | use Table.addGroup
          idle_timeout=5 | drop | it has a timeout
          '' | drop | the same match and priority
          """)
  void anEntryThatBreaksTheContractIsRefused(String match, String actions, String message) {
    assertThatThrownBy(() ->
            start(campusWithApp("Custom", ""), new Custom((own, _) -> own.add(1, match, actions))))
        .isInstanceOf(BadFile.class)
        .hasMessageContainingAll("app \"Custom\"", message);
  }

  @Test
  void anAppThatFailsIsReportedAndStopsNoOther() {
    TestNetwork net =
        start(
            campusWithApp("Custom", ""),
            new Custom((own, now) -> {
              if (now.store().containsValue("13") || !now.port("A:B").up()) {
                throw new IllegalStateException("unlucky");
              }
              own.add(100, "dl_src=guest", "controller");
            }));
    assertThat(net.send("guest", Arp.request(net.mac("guest"), 1, 2))).isEmpty();
    assertThat(net.send("guest", net.udp("guest", 2, "a1", 13))).isEmpty();
    net.link("B", "b2", false);
    assertThat(net.problems)
        .hasSize(2)
        .allMatch(line -> line.contains("thrown at ControllerTest.java:"));
    assertThat(net.unicast("guest", "a1")).containsExactly("guest");
    net.link("A", "B", false);
    assertThat(net.unicast("a1", "b1")).contains("b1");
  }

  @Test
  void anAppWhoseFactsFailKeepsThemAndTheTreeIsStillRepaired() {
    record Fragile() implements SwitchApp<SwitchApp.NoConfig> {
      @Override
      public void entries(Table own, SwitchView now, NoConfig config) {}

      @Override
      public List<LocalAddress> facts(FabricView now, NoConfig config) {
        if (!now.port("A:B").up()) {
          throw new IllegalStateException("unlucky");
        }
        return List.of(new LocalAddress(Ip.parse("10.0.1.9"), OptionalInt.empty()));
      }
    }
    TestNetwork net = start(campusWithApp("Fragile", ""), new Fragile());
    net.link("A", "B", false);
    assertThat(net.problems).isNotEmpty().allMatch(line -> line.contains("unlucky"));
    assertThat(net.unicast("a1", "b1")).contains("b1");
    assertThat(net.send("a1", Arp.request(net.mac("a1"), net.ip("a1"), net.ip("10.0.1.9"))))
        .containsExactly("a1");
  }

  @Test
  void besidePaxosItManagesOnlyTheOtherApps() {
    String text =
        TestFabrics.text("wan-three")
            + """
            pipeline:
              admission: {goto: [classifier, forwarding]}
              classifier: {goto: ordering}
              ordering: {goto: forwarding}
              forwarding:
            """;
    Fabric fabric = parse(text);
    Controller controller = new Controller(fabric, Store.inMemory(), 0);
    Entries all =
        new FlowBook(fabric)
            .all(TestFabrics.switchNamed(fabric, "S1"), 1, new Routes(fabric, _ -> true));
    assertThat(controller.desired("S1").flows()).extracting(Flow::table).containsOnly(10);
    assertThat(all.flows()).extracting(Flow::table).containsOnly(0, 10, 20, 30);
    assertThat(controller.sync("S1", all).isEmpty()).isTrue();
    assertThatThrownBy(
            () -> new FlowBook(parse(text.replace("goto: ordering", "goto: forwarding"))))
        .hasMessageContaining("no goto leads from \"admission\" to \"ordering\"");
    assertThatThrownBy(() -> new FlowBook(parse(text.replace("forwarding", "L2"))))
        .hasMessageContaining("has no app \"forwarding\"");
  }

  @Test
  void bothStoresReturnWhatWasSavedLast(@TempDir Path directory) throws IOException {
    List<Store.Item> items =
        List.of(
            new Store.Item("a\tb\n", "%0041 $1 \\ é \ud83d", 5),
            new Store.Item("", "", Long.MAX_VALUE));
    for (Store store : List.of(Store.inMemory(), Store.onDisk(directory.resolve("new")))) {
      store.save("app", List.of(new Store.Item("old", "", 1)));
      store.save("app", items);
      assertThat(store.load("app")).isEqualTo(items);
      assertThat(store.load("other")).isEmpty();
    }
    Files.writeString(directory.resolve("v1.store"), "quorate app store 1\nk%0009\tv\t7\n");
    assertThat(Store.onDisk(directory).load("v1")).containsExactly(new Store.Item("k\t", "v", 7));
  }
}
