package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.RandomFabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultKinds;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drawn schedules fit their fabric, repeat, stay within their bounds, and reach everything. */
class SwarmProperties {

  private static final long S = 1_000_000_000;
  private static final Set<String> WITH_STRANDED = Set.of("partition", "crash", "hand-over");
  private static final Fabric WAN_THREE = TestFabrics.shipped("wan-three");

  private static FaultSchedule draw(Fabric fabric, long seed) {
    return Swarm.draw(fabric, new SplittableRandom(seed), S, 5 * S);
  }

  @Property(seed = "1")
  void aDrawnScheduleFitsItsFabricAndReadsBackEqual(@ForAll long fabricSeed, @ForAll long seed) {
    Fabric fabric = RandomFabric.of(fabricSeed);
    FaultSchedule schedule = draw(fabric, seed);

    assertThat(schedule.faults()).isNotEmpty();
    assertThat(TestFabrics.faults(FaultFile.write(schedule), fabric)).isEqualTo(schedule);
  }

  @Property(seed = "1")
  void theSameSeedDrawsTheSameSchedule(@ForAll long seed) {
    assertThat(draw(WAN_THREE, seed)).isEqualTo(draw(WAN_THREE, seed));
  }

  @Property(seed = "1")
  void faultsKeepToTheirTime(
      @ForAll long seed,
      @ForAll @LongRange(max = 10 * S) long startNs,
      @ForAll @LongRange(min = 1, max = 60 * S) long lengthNs) {
    long endNs = startNs + lengthNs;
    FaultSchedule schedule = Swarm.draw(WAN_THREE, new SplittableRandom(seed), startNs, endNs);

    assertThat(schedule.faults())
        .allMatch(timed -> timed.atNs() >= startNs && timed.atNs() < endNs)
        .allMatch(timed -> timed.endNs() <= endNs || timed.durationNs() == TimedFault.UNTIL_HEALED);
  }

  private static FaultSchedule common(Fabric fabric, long seed) {
    return Swarm.drawCommon(fabric, new SplittableRandom(seed), S, 5 * S);
  }

  @Tag("slow")
  @Test
  void rareKindsComeInAFewRuns() {
    List<FaultSchedule> drawn = IntStream.range(0, 500).mapToObj(e -> draw(WAN_THREE, e)).toList();
    for (String begin : List.of("log-torn", "log-lost", "data-plane-down", "link-down c")) {
      assertThat(drawn)
          .as(begin)
          .filteredOn(
              each -> each.faults().stream().anyMatch(e -> e.fault().describe().startsWith(begin)))
          .hasSizeBetween(5, 50);
    }
  }

  @Property(seed = "1")
  void commonFaultsSpareServiceHostsAndTheirLinks(@ForAll long fabricSeed, @ForAll long seed) {
    Fabric fabric = RandomFabric.of(fabricSeed);
    Set<String> spared = new TreeSet<>();
    for (Host host : fabric.hosts()) {
      if (host.role() == Host.Role.SERVICE) {
        spared.add(host.name());
        spared.add(linkOf(fabric, host));
      }
    }

    assertThat(common(fabric, seed).faults())
        .flatMap(timed -> struck(timed.fault()))
        .noneMatch(spared::contains);
  }

  @Property(seed = "1")
  void commonFaultsCutNoClientOff(@ForAll long fabricSeed, @ForAll long seed) {
    Fabric fabric = RandomFabric.of(fabricSeed);
    List<String> clientLinks =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(host -> linkOf(fabric, host))
            .toList();

    assertThat(common(fabric, seed).faults())
        .extracting(TimedFault::fault)
        .noneMatch(fault -> fault instanceof Fault.LinkDown(String l) && clientLinks.contains(l));
  }

  /** Kinds that are written, aimed or rare. */
  private static final List<String> UNCOMMON =
      List.of(
          "messages",
          "log-torn",
          "log-lost",
          "data-plane-down",
          "controller-cut",
          "controller-delay",
          "frames");

  /** Pinned: if this changes, every seed that was ever reported draws something else. */
  @Test
  void aSeedDrawsWhatItAlwaysDrew() {
    assertThat(described(1633))
        .containsExactly(
            "1.0236s clock-jump S1 ahead 21 ticks",
            "1.0489s reboot S3",
            "1.6041s clock-jump S1 back 581 ticks",
            "2.6328s clock-jump S2 ahead 592 ticks");
  }

  @Tag("slow")
  @Test
  void everyKindIsReachedAndEveryKindIsSometimesOff() {
    Set<String> all = kinds(schedules(500).flatMap(schedule -> schedule.faults().stream()));
    long types = FaultKinds.ALL.stream().map(FaultKinds.Kind::word).distinct().count() - 1;

    assertThat(all)
        .as("all but changes, for nobody stands by, and the uncommon ones")
        .hasSize((int) types - 5 - UNCOMMON.size())
        .doesNotContain("reconfigure", "disk-foreign", "reload", "servers", "disturb")
        .doesNotContainAnyElementsOf(UNCOMMON);
    assertThat(all.remove("disk-set-back")).as("a member given an older copy, alone").isTrue();
    for (String kind : all) {
      assertThat(
              schedules(500).filter(schedule -> kinds(schedule.faults().stream()).contains(kind)))
          .as(kind)
          // Where a leader is stranded there are others of these, too.
          // Half of the schedules that are not scripted, which are two thirds.
          .hasSizeBetween(135, WITH_STRANDED.contains(kind) ? 420 : 350);
    }
  }

  @Test
  void aMemberOftenCrashesSoonAfterItHasLostItsDisk() {
    assertThat(schedules(500).filter(SwarmProperties::crashesAfterALostDisk))
        .hasSizeGreaterThan(50);
  }

  private static boolean crashesAfterALostDisk(FaultSchedule schedule) {
    for (TimedFault lost : schedule.faults()) {
      for (TimedFault crash : schedule.faults()) {
        long afterNs = crash.atNs() - lost.atNs();
        if (lost.fault() instanceof Fault.DiskLost(String node)
            && crash.fault().equals(new Fault.Crash(node))
            && afterNs > 0
            && afterNs < S / 20) {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void whereNothingIsKeptNoDiskFails() {
    Fabric fabric = TestFabrics.shipped("wan-three-volatile");
    Set<String> all = new TreeSet<>();
    for (long seed = 0; seed < 200; seed++) {
      all.addAll(kinds(draw(fabric, seed).faults().stream()));
    }

    assertThat(all).contains("reboot", "crash").doesNotContain("disk-full", "slow-disk");
  }

  @Tag("slow")
  @Test
  void ofSeveralGroupsEachIsStruck() {
    Fabric fabric = TestFabrics.shipped("two-groups");
    Set<String> struck = new TreeSet<>();
    for (long seed = 0; seed < 200; seed++) {
      FaultSchedule schedule = draw(fabric, seed);
      assertThat(TestFabrics.faults(FaultFile.write(schedule), fabric)).isEqualTo(schedule);
      schedule.faults().stream()
          .filter(timed -> timed.fault() instanceof Fault.Reboot)
          .forEach(timed -> struck.add(timed.fault().target()));
    }

    assertThat(struck).containsExactly("S1", "S2", "S3", "S4", "S5");
  }

  @Test
  void mostStruckSwitchesAreTheFirstLeaderAndFewAreOutsideTheGroup() {
    List<String> struck =
        schedules(500)
            .flatMap(schedule -> schedule.faults().stream())
            .filter(timed -> timed.fault() instanceof Fault.Pause)
            .map(timed -> timed.fault().target())
            .toList();

    assertThat(share(struck, "S1")).isBetween(0.55, 0.75);
    assertThat(share(struck, "WAN0")).isBetween(0.01, 0.07);
  }

  @Test
  void aMajorityIsDownAtTimesAndNowAndThenTheWholeGroup() {
    List<Integer> mostDown = schedules(500).map(SwarmProperties::mostMembersDown).toList();

    assertThat(mostDown).contains(0, 1, 2, 3);
  }

  @Test
  void partitionsSplitIsolateBridgeAndGoOneWay() {
    List<Fault.Partition> partitions =
        schedules(300)
            .flatMap(schedule -> schedule.faults().stream())
            .map(TimedFault::fault)
            .filter(Fault.Partition.class::isInstance)
            .map(Fault.Partition.class::cast)
            .toList();

    assertThat(partitions).anyMatch(p -> p.from().size() == 2 && p.to().size() == 2);
    assertThat(partitions).anyMatch(p -> p.from().equals(List.of("S1")) && p.to().size() == 3);
    assertThat(partitions).anyMatch(p -> p.from().size() + p.to().size() == 3);
    assertThat(partitions).anyMatch(p -> p.oneWay() && p.from().equals(List.of("S1")));
    assertThat(partitions).anyMatch(p -> p.oneWay() && p.to().equals(List.of("S1")));
    assertThat(partitions).anyMatch(p -> !p.oneWay());
  }

  @Test
  void clientsLinksAreImpairedToo() {
    assertThat(schedules(300).flatMap(schedule -> schedule.faults().stream()))
        .anyMatch(timed ->
            timed.fault() instanceof Fault.Loss(String link, double _) && link.equals("c1-WAN0"));
  }

  @Test
  void whereReadsRelyOnLeasesClocksKeepToTheBound() {
    Fabric leased = TestFabrics.shipped("wan-three-kv-leases");
    List<Fault> drawn =
        IntStream.range(0, 400)
            .mapToObj(seed -> draw(leased, seed))
            .flatMap(schedule -> schedule.faults().stream().map(TimedFault::fault))
            .toList();
    List<Double> rates =
        drawn.stream()
            .filter(Fault.ClockRate.class::isInstance)
            .map(fault -> ((Fault.ClockRate) fault).rate())
            .toList();

    assertThat(drawn).noneMatch(Fault.ClockJump.class::isInstance);
    assertThat(rates).hasSizeGreaterThan(100).allMatch(rate -> rate >= 0.95 && rate <= 1.05);
    assertThat(rates).contains(0.95, 1.05);
    assertThat(IntStream.range(0, 400).mapToObj(seed -> draw(leased, seed)))
        .as("one fault a clock")
        .allSatisfy(schedule ->
            assertThat(
                    schedule.faults().stream()
                        .map(TimedFault::fault)
                        .filter(Fault.ClockRate.class::isInstance)
                        .map(fault -> ((Fault.ClockRate) fault).node()))
                .doesNotHaveDuplicates());
  }

  @Test
  void elsewhereClocksDoAsTheyLike() {
    List<Fault> drawn =
        schedules(400)
            .flatMap(schedule -> schedule.faults().stream().map(TimedFault::fault))
            .toList();

    assertThat(drawn).anyMatch(f -> f instanceof Fault.ClockRate(String _, double r) && r > 5);
    assertThat(drawn).anyMatch(f -> f instanceof Fault.ClockRate(String _, double r) && r < 0.2);
    assertThat(drawn).anyMatch(f -> f instanceof Fault.ClockJump(String _, int t) && t > 1_000);
    assertThat(drawn).anyMatch(f -> f instanceof Fault.ClockJump(String _, int t) && t < -1_000);
  }

  private static Stream<String> described(long seed) {
    return draw(WAN_THREE, seed).faults().stream().map(TimedFault::describe);
  }

  private static Stream<FaultSchedule> schedules(int many) {
    return IntStream.range(0, many).mapToObj(seed -> common(WAN_THREE, seed));
  }

  private static Set<String> kinds(Stream<TimedFault> faults) {
    return faults.map(timed -> timed.fault().kind()).collect(Collectors.toCollection(TreeSet::new));
  }

  private static double share(List<String> struck, String node) {
    return (double) struck.stream().filter(node::equals).count() / struck.size();
  }

  private static int mostMembersDown(FaultSchedule schedule) {
    int most = 0;
    for (TimedFault moment : schedule.faults()) {
      Set<String> down = new LinkedHashSet<>();
      for (TimedFault timed : schedule.faults()) {
        boolean acts = timed.atNs() <= moment.atNs() && moment.atNs() < timed.endNs();
        if (acts && timed.fault() instanceof Fault.Crash(String node) && !node.equals("WAN0")) {
          down.add(node);
        }
      }
      most = Math.max(most, down.size());
    }
    return most;
  }

  private static String linkOf(Fabric fabric, Host host) {
    return fabric.links().stream()
        .filter(link -> link.a().equals(host.name()) || link.b().equals(host.name()))
        .map(Link::name)
        .findFirst()
        .orElseThrow();
  }

  private static Collection<String> struck(Fault fault) {
    return switch (fault) {
      case Fault.Crash(String node) -> List.of(node);
      case Fault.Pause(String node) -> List.of(node);
      case Fault.OfHost of -> List.of(of.host());
      case Fault.FlowWipe(String node) -> List.of(node);
      case Fault.Reboot(String node) -> List.of(node);
      case Fault.HandOver(String to) -> List.of(to);
      case Fault.Reconfigure _, Fault.Reload _, Fault.Servers _, Fault.Disturb _ -> List.of();
      case Fault.ClockRate(String node, double _) -> List.of(node);
      case Fault.DiskFull(String node) -> List.of(node);
      case Fault.LogTorn(String node) -> List.of(node);
      case Fault.DiskForeign(String node) -> List.of(node);
      case Fault.LogLost(String node) -> List.of(node);
      case Fault.DiskLost(String node) -> List.of(node);
      case Fault.DiskSetBack(String node) -> List.of(node);
      case Fault.ControllerDelay(String node, _) -> List.of(node);
      case Fault.ControllerCut(String node) -> List.of(node);
      case Fault.DataPlaneDown() -> List.of(Fault.ALL);
      case Fault.SlowDisk(String node, int _) -> List.of(node);
      case Fault.ClockJump(String node, int _) -> List.of(node);
      case Fault.LinkDown(String link) -> List.of(link);
      case Fault.Loss(String link, double _) -> List.of(link);
      case Fault.Duplication(String link, double _) -> List.of(link);
      case Fault.Reordering(String link, double _, long _) -> List.of(link);
      case Fault.Delay(String link, long _) -> List.of(link);
      case Fault.OneWayDelay delay -> List.of(delay.link());
      case Fault.Corruption(String link, double _) -> List.of(link);
      case Fault.Messages messages -> messages.between().from();
      case Fault.Frames frames -> List.of(frames.link());
      case Fault.Partition(List<String> from, List<String> to, boolean _) -> {
        List<String> both = new ArrayList<>(from);
        both.addAll(to);
        yield both;
      }
    };
  }
}
