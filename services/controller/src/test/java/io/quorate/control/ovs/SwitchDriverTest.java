package io.quorate.control.ovs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.ControlModule;
import io.quorate.control.Stage;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.fixture.DummyAuthority;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.ReservedPorts;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.StoreTransaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller and real switches with the dummy datapath. */
@Tag("real")
class SwitchDriverTest {

  /** A flow and a group for each working interface, and a meter. */
  public static final class Echo implements SwitchApp<Echo.Config>, ControlModule {
    public record Config() {}

    @Override
    public List<Stage> stages() {
      return List.of(Stage.of("echo", this));
    }

    @Override
    public void entries(Table own, SwitchView now, Config config) {
      own.add(5, "arp", own.limit(10), "controller");
      own.forEachStored(
          InterfaceRecord.prefix(now.name()),
          (_, json) -> {
            InterfaceRecord plugged = RecordSet.parse(InterfaceRecord.class, json);
            if (plugged.up()) {
              own.addGroup("group_id=%d,type=all,bucket=in_port".formatted(plugged.ofport()));
              own.add(777, "in_port=" + plugged.ofport(), "group:" + plugged.ofport());
            }
          });
    }
  }

  @TempDir private Path directory;
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<AutoCloseable> running = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : running.reversed()) {
      each.close();
    }
  }

  private DummyOvs newSwitch(String name) throws IOException {
    DummyOvs ovs = DummyOvs.start(Files.createDirectory(directory.resolve("" + running.size())));
    running.add(ovs);
    ovs.addBridge("br-int", 1);
    tool(
        ovs,
        "ovs-vsctl set Open_vSwitch . external_ids:system-id=%s -- set bridge br-int other_config:datapath-id=%016x",
        name,
        running.size());
    return ovs;
  }

  private ControlServer start(ControlConfig config) {
    ControlServer server = ControlServer.open(config.withModule(new Echo()).withLog(log::add));
    running.add(server);
    return server;
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private static String tool(DummyOvs ovs, String words, Object... values) {
    try {
      return ovs.tool(words.formatted(values).split(" ", -1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void plug(DummyOvs ovs, int number) {
    tool(
        ovs,
        "ovs-vsctl add-port br-int p%d -- set interface p%<d type=dummy ofport_request=%<d",
        number);
  }

  private static String flows(DummyOvs ovs) {
    return tool(ovs, "ovs-ofctl -O OpenFlow13 --no-stats --no-names --sort dump-flows br-int");
  }

  private void awaitPorts(DummyOvs ovs, Integer... numbers) throws IOException {
    List<String> wanted = List.of(numbers).stream().map(each -> "group:" + each).toList();
    DummyOvs.await(
        "no flows for " + wanted + " after " + log,
        () ->
            flows(ovs)
                .lines()
                .filter(line -> line.contains("priority=777"))
                .map(line -> line.substring(line.lastIndexOf('=') + 1))
                .sorted()
                .toList()
                .equals(wanted));
  }

  private void awaitLog(String text) throws IOException {
    DummyOvs.await(
        "nothing about " + text, () -> log.stream().anyMatch(line -> line.contains(text)));
  }

  private static InetSocketAddress reservedAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.take());
  }

  @Test
  void flowsFollowPortsAndComeBackWhateverBreaks() throws IOException {
    DummyOvs ovs = newSwitch("s1");
    InetSocketAddress openFlow = reservedAddress();
    InetSocketAddress ovsdb = reservedAddress();
    start(ControlConfig.temporary().withSwitchPorts(openFlow, ovsdb));
    tool(
        ovs,
        "ovs-vsctl set-controller br-int tcp:127.0.0.1:%d -- set-manager tcp:127.0.0.1:%d",
        openFlow.getPort(),
        ovsdb.getPort());
    awaitPorts(ovs, 1);
    plug(ovs, 2);
    awaitPorts(ovs, 1, 2);
    tool(ovs, "ovs-vsctl del-port br-int-1");
    awaitPorts(ovs, 2);
    String flows = flows(ovs);
    assertThat(log).containsExactly("switch s1 is up to date");

    tool(ovs, "ovs-ofctl add-flow br-int ipv6,ipv6_label=5,actions=drop");
    tool(ovs, "ovs-ofctl add-flow br-int priority=9,actions=dec_mpls_ttl");
    tool(ovs, "ovs-ofctl -O OpenFlow13 del-groups br-int");
    DummyOvs.await("the flows differ", () -> flows(ovs).equals(flows));
    awaitLog("somebody else has changed the flows of switch s1");

    ovs.restartDatabase();
    plug(ovs, 3);
    awaitPorts(ovs, 2, 3);
    assertThat(log).noneMatch(line -> line.contains("out of date"));
  }

  @Test
  @Tag("long")
  void aSecondSwitchOfOneIdOrNameIsReportedAndWaitsForTheFirstToGo() throws IOException {
    DummyOvs first = newSwitch("s1");
    DummyOvs second = newSwitch("s2");
    ControlServer server =
        start(
            ControlConfig.temporary()
                .withDialledSwitch(first.databaseSocket())
                .withDialledSwitch(second.databaseSocket()));
    awaitPorts(first, 1);
    awaitPorts(second, 1);
    String setId = "ovs-vsctl set bridge br-int other_config:datapath-id=%016x";
    tool(second, setId, 1);
    awaitLog("switch s2 is ignored, because s1 at localhost has its datapath id too");
    tool(second, setId + " -- set Open_vSwitch . external_ids:system-id=s1", 2);
    plug(second, 2);
    awaitLog(
        "two switches are named s1: 0000000000000001 at localhost is in use, and 0000000000000002");
    assertThat(log).doesNotContain("switch s1 is disconnected");
    awaitPorts(second, 1);

    first.stopVswitchd();
    awaitPorts(second, 1, 2);
    assertThat(server.transact(edit -> edit.find(SwitchRecord.class, "switches/s1")).join())
        .map(SwitchRecord::datapathId)
        .contains("0000000000000002");
  }

  @Test
  void aSwitchThatHangsHoldsUpNoOther() throws IOException {
    DummyOvs hanging = newSwitch("s1");
    DummyOvs other = newSwitch("s2");
    DummyAuthority authority = DummyAuthority.create(directory.resolve("tls"));
    InetSocketAddress ovsdb = reservedAddress();
    tool(
        other,
        "ovs-vsctl set-ssl %s %s %s",
        authority.key(),
        authority.certificate(),
        authority.trust());
    tool(
        other,
        "ovs-vsctl set-controller br-int pssl:%d:127.0.0.1 -- set-manager pssl:%d:127.0.0.1",
        ReservedPorts.take(),
        ovsdb.getPort());
    start(
        ControlConfig.temporary()
            .withDialledSwitch(hanging.databaseSocket())
            .withDialledSwitch(ovsdb)
            .withSwitchTls(authority.certificate(), authority.key(), authority.trust()));
    awaitPorts(hanging, 1);

    hanging.pauseVswitchd();
    tool(hanging, "ovs-vsctl --no-wait del-port br-int-1");
    plug(other, 2);
    awaitPorts(other, 1, 2);
    hanging.resumeVswitchd();
    awaitPorts(hanging);
  }

  /** Release 0.8.0 wrote no store's id into a bridge. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyItsOwnStoreChangesTheFlowsOfASwitch(boolean isOf080) throws IOException {
    DummyOvs ovs = newSwitch("s1");
    ControlConfig own =
        ControlConfig.of(directory.resolve("own")).withDialledSwitch(ovs.databaseSocket());
    ControlConfig empty = ControlConfig.temporary().withDialledSwitch(ovs.databaseSocket());
    try (ControlServer _ = start(own)) {
      awaitPorts(ovs, 1);
    }
    if (isOf080) {
      tool(ovs, "ovs-vsctl remove bridge br-int external_ids quorate-store");
      try (Store store = Store.open(StoreConfig.of(directory.resolve("own")))) {
        store.commit(new StoreTransaction().delete("/quorate/counters/store")).join();
      }
    }
    tool(ovs, "ovs-ofctl add-flow br-int priority=5555,actions=drop");
    log.clear();

    try (ControlServer _ = start(empty)) {
      awaitLog("switch s1");
      assertThat(flows(ovs)).contains("priority=5555");
      assertThat(log).singleElement().asString().contains("is ignored", "join --accept-loss");
    }
    try (ControlServer _ = start(own)) {
      awaitLog("switch s1 is up to date");
      assertThat(flows(ovs)).doesNotContain("priority=5555");
      DummyOvs.await("it is not marked", () -> storeOf(ovs).matches("\\d+"));
    }

    log.clear();
    tool(ovs, "ovs-vsctl set bridge br-int external_ids:quorate-store=any");
    start(empty);
    awaitLog("switch s1 is up to date");
    assertThat(storeOf(ovs)).matches("\\d+");
  }

  private static String storeOf(DummyOvs ovs) {
    return tool(ovs, "ovs-vsctl --if-exists get bridge br-int external_ids:quorate-store")
        .replaceAll("[\"\\s]", "");
  }

  @Test
  void switchesBeyondLoopbackNeedTls() throws IOException {
    Path file = directory.resolve("c1.yaml");
    Files.writeString(file, "data: d\nswitches: {openflow: '0.0.0.0:0', ovsdb: '127.0.0.1:0'}\n");
    assertThatThrownBy(() -> ControlConfig.read(file))
        .hasMessageContainingAll(
            "c1.yaml:2", "0.0.0.0:0 is not a loopback address; set switches.tls");
  }
}
