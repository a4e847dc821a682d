package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Routes;
import io.quorate.openflow.Detours;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.BpfSupport;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Scratch;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** S1 of {@code wan-three} gets the same frames with and without the cache. */
@Live(openVSwitch = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class XdpCacheTest {

  private static final int SEEDS = Integer.getInteger("quorate.seeds", 2);
  private static final int BURSTS = 300;

  private Scratch scratch;
  private LiveFabric live;
  private TappedSwitch tapped;

  @BeforeAll
  void build() {
    scratch = new Scratch();
    BpfSupport.assumeCache();
    // This fabric has no BFD, whose frames would add to the counters.
    live = scratch.up("calm/wan-three", Scratch.options().withLinks(LinkMode.DIRECT));
    tapped = new TappedSwitch(live, "S1");
  }

  @AfterAll
  void remove() {
    if (tapped != null) {
      tapped.close();
    }
    scratch.close();
  }

  private SwitchTables tables(int leader, List<String> more) {
    Switch of = live.switchNamed("S1");
    FlowBook.Entries entries =
        new FlowBook(live.fabric()).all(of, leader, new Routes(live.fabric(), _ -> true));
    Detours detours = new Detours();
    List<Flow> flows = new ArrayList<>(detours.compile(entries.flows()));
    flows.addAll(detours.returns());
    more.forEach(each -> flows.add(FlowSyntax.flow(each, Names.NONE)));
    flows.add(TappedSwitch.ECHO);
    return SwitchTables.of(new FlowBook.Entries(entries.groups(), flows));
  }

  @Test
  void theSameFramesLeaveEachPortInTheSameOrderAndAreCountedAlike() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      RandomTraffic traffic = new RandomTraffic(new Random(seed), live.fabric());
      SwitchTables tables = tables(1 + seed % 3, seed == 1 ? List.of() : traffic.flows());
      List<TappedSwitch.Burst> bursts = traffic.bursts(BURSTS);
      tapped.install(tables);
      TappedSwitch.Outcome without = tapped.play(bursts, null);
      try (XdpCache cache = tapped.loadCache()) {
        cache.openUntil(Long.MAX_VALUE);
        TappedSwitch.Outcome with = tapped.play(bursts, cache);

        assertThat(with.frames()).as("frames of seed %d", seed).isEqualTo(without.frames());
        assertThat(with.counts()).as("counters of seed %d", seed).isEqualTo(without.counts());
        assertThat(with.hits()).as("hits of seed %d", seed).isGreaterThan(BURSTS / 4);

        TappedSwitch.Outcome direct = tapped.playDirectly(bursts, cache);
        assertThat(direct.frames()).as("direct frames of seed %d", seed).isEqualTo(with.frames());
        assertThat(direct.counts()).as("direct counters of seed %d", seed).isEqualTo(with.counts());
      }
    }
    assertThat(tapped.sentDirectly()).isPositive();
  }

  @Test
  void aCacheForwardsOnlyWhileItIsOpenAndLoaded() {
    List<TappedSwitch.Burst> bursts = new RandomTraffic(new Random(1), live.fabric()).bursts(30);
    tapped.install(tables(1, List.of()));
    try (XdpCache cache = tapped.loadCache()) {
      // Now only the cache knows a way.
      tapped.install(SwitchTables.of(new FlowBook.Entries(List.of(), List.of(TappedSwitch.ECHO))));
      assertThat(tapped.send(bursts)).as("before it is opened").isEmpty();
      cache.openUntil(Long.MAX_VALUE);
      assertThat(tapped.send(bursts)).isNotEmpty();
      cache.openUntil(System.nanoTime());
      assertThat(tapped.send(bursts)).as("after its deadline").isEmpty();
      cache.openUntil(Long.MAX_VALUE);
    }
    assertThat(tapped.send(bursts)).as("after it is closed").isEmpty();
  }
}
