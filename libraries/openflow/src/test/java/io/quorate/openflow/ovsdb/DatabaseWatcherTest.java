package io.quorate.openflow.ovsdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonText;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseWatcherTest implements DatabaseWatcher {
  private final Map<String, OvsdbInterface> known = new ConcurrentHashMap<>();
  private final AtomicInteger settings = new AtomicInteger();

  @Override
  public void interfacesChanged(List<OvsdbInterface> removed, List<OvsdbInterface> changed) {
    removed.forEach(each -> known.remove(each.name()));
    changed.forEach(each -> known.put(each.name(), each));
  }

  @Override
  public void settingsChanged() {
    settings.incrementAndGet();
  }

  @Tag("real")
  @Test
  void eventsAddUpToTheViewAlsoAcrossARestart(@TempDir Path directory) throws IOException {
    try (DummyOvs ovs = DummyOvs.start(directory);
        Ovsdb database = Ovsdb.connect(ovs.databaseSocket(), Patience.LIMIT)) {
      ovs.addBridge("br0", 1, 2);
      ovs.addBridge("br1");
      database.watch(this);
      List<String> changes =
          List.of(
              "add-port br0 vx -- set interface vx type=vxlan options:remote_ip=flow",
              "del-port br0-1 -- add-port br1 br0-1 -- set interface br0-1 type=dummy",
              "set interface br0-2 external_ids:iface-id=a",
              "restart",
              "del-br br1");
      for (int step = 0; step < changes.size(); step++) {
        String id = "step" + step;
        if (changes.get(step).equals("restart")) {
          ovs.restartDatabase();
          ovs.tool("ovs-vsctl", "--no-wait", "del-port", "br0-2");
        } else {
          ovs.tool(("ovs-vsctl " + changes.get(step)).split(" ", -1));
        }
        ovs.tool(
            "ovs-vsctl", "--no-wait", "set", "Open_vSwitch", ".", "external_ids:system-id=" + id);
        assertThat(database.await(view -> view.externalIds().containsValue(id))).isTrue();
        DummyOvs.await(
            changes.get(step),
            () -> Set.copyOf(known.values()).equals(Set.copyOf(database.view().interfaces())));
      }
      assertThat(known).containsOnlyKeys("br0", "vx");
      assertThat(known.values())
          .extracting(OvsdbInterface::options)
          .contains(Map.of("remote_ip", "flow"));
      assertThat(settings).hasValueGreaterThanOrEqualTo(changes.size());
    }
  }

  private static @Nullable Object newPort(int number) {
    return JsonText.parse(
        """
        {"Bridge": {"b": {"modify": {"ports": ["uuid", "pN"]}}},
         "Port": {"pN": {"insert": {"name": "tapN", "interfaces": ["uuid", "iN"]}}},
         "Interface": {"iN": {"insert": {"name": "tapN", "ifindex": N}}}}
        """
            .replace("N", Integer.toString(number)));
  }

  @Tag("slow")
  @Test
  void oneMorePortAllocatesNoMoreAmongThousands() {
    var memory = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    DatabaseCopy copy = new DatabaseCopy();
    copy.update(JsonText.parse("{\"Bridge\": {\"b\": {\"insert\": {\"name\": \"br0\"}}}}"));
    long[] bytes = new long[5000];
    for (int number = 0; number < bytes.length; number++) {
      Object update = newPort(number);
      long before = memory.getCurrentThreadAllocatedBytes();
      DatabaseCopy.Difference difference = copy.update(update);
      bytes[number] = memory.getCurrentThreadAllocatedBytes() - before;
      assertThat(difference.settings()).isFalse();
      assertThat(difference.changed())
          .extracting(OvsdbInterface::ifindex)
          .containsExactly((long) number);
    }
    assertThat(bytes[4999]).isLessThan(2 * bytes[20]);
  }
}
