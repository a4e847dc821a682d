package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Machines;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.machines.MachineReport;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.machines.Roster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a {@link Roster} for each machine, while machines, disks and control connections fail. */
class SimulatedMachinesTest {
  private static final long MS = 1_000_000;
  private static final long FAULTS_NS = 20_000 * MS;
  private static final long SETTLE_NS = 10_000 * MS;
  private static final int SEEDS = 300;
  private static final TextFile FILE =
      TextFile.read(
          Path.of(System.getProperty("quorate.root", ".."), "fabrics", "three-machines.yaml"));
  private static final Fabric FABRIC = FabricFile.parse(FILE);
  private static final Machines MACHINES = Machines.parse(FILE);

  @Tag("slow")
  @Test
  void allMachinesEndInOneFabricWhateverWasLostOrCut() {
    for (int seed = 0; seed < SEEDS; seed++) {
      World world = new World(seed, false);
      world.heal();

      assertThat(world.all)
          .extracting(each -> each.founding)
          .as("seed %d", seed)
          .doesNotContainNull()
          .containsOnly(world.all.getFirst().founding);
      assertThat(world.all)
          .as("seed %d", seed)
          .allMatch(each -> each.roster.problems().isEmpty() && each.roster.linksDown().isEmpty());
    }
  }

  @Tag("long")
  @Test
  void noMachineGetsInitialLogsOfOneGroupTwiceAndOneThatStaysOutIsNamed() {
    int stayedOut = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      World world = new World(seed, true);
      world.heal();

      assertThat(world.initialLogs).as("seed %d", seed).doesNotHaveDuplicates();
      if (world.all.stream().map(each -> each.founding).distinct().count() > 1) {
        stayedOut++;
        assertThat(world.all)
            .as("seed %d", seed)
            .noneMatch(each -> each.roster.problems().isEmpty());
      }
    }
    assertThat(stayedOut).isGreaterThan(SEEDS / 10);
  }

  @Test
  void theLinksOfALostMachineAreDownButNotThoseOfOneWhoseControlIsCut() {
    World world = new World(1, false);
    world.heal();
    world.cuts.addAll(List.of("m1 m3", "m2 m3"));
    world.settle();
    assertThat(world.all).allMatch(each -> each.roster.linksDown().isEmpty());

    world.all.getLast().running = false;
    world.settle();
    assertThat(world.all.subList(0, 2))
        .allSatisfy(each -> assertThat(each.roster.linksDown()).containsExactly("S1-S3", "S2-S3"));
  }

  private static final class World {
    final Simulator simulator = new Simulator();
    final SeededRandom random;
    final List<Computer> all = new ArrayList<>();
    final Set<String> cuts = new TreeSet<>();

    /** A machine's name and a cluster id, for each time that it has written initial logs. */
    final List<String> initialLogs = new ArrayList<>();

    World(long seed, boolean losesDisks) {
      random = new SeededRandom(seed);
      MACHINES.names().forEach(name -> all.add(new Computer(this, name)));
      for (long atNs = 0; atNs < FAULTS_NS; atNs += random.nextLong(800 * MS)) {
        simulator.at(atNs, () -> strike(losesDisks));
      }
      simulator.runUntil(FAULTS_NS);
    }

    private void strike(boolean losesDisks) {
      Computer one = all.get(random.nextInt(all.size()));
      String pair = pair(one, all.get(random.nextInt(all.size())));
      if (random.nextBoolean()) {
        var _ = cuts.remove(pair) || cuts.add(pair);
      } else if (!one.running) {
        one.boot();
      } else if (random.nextBoolean()) {
        one.running = false;
        if (losesDisks && random.chance(0.3)) {
          one.disk = random.nextLong();
          one.founding = null;
        }
      }
    }

    static String pair(Computer a, Computer b) {
      return a.name.compareTo(b.name) < 0 ? a.name + " " + b.name : b.name + " " + a.name;
    }

    void heal() {
      cuts.clear();
      all.stream().filter(each -> !each.running).forEach(Computer::boot);
      settle();
    }

    void settle() {
      simulator.runUntil(simulator.nowNs() + SETTLE_NS);
    }
  }

  /** Does what the agent does, with a connection that ends after three seconds of silence. */
  private static final class Computer {
    final World world;
    final String name;
    final Map<String, Long> heardNs = new TreeMap<>();
    Roster roster;
    long disk;
    @Nullable Founding founding;
    boolean running;

    Computer(World world, String name) {
      this.world = world;
      this.name = name;
      this.disk = world.random.nextLong();
      this.roster = newRoster();
      world.simulator.after(world.random.nextLong(500 * MS), this::tick);
    }

    private Roster newRoster() {
      return new Roster(
          FABRIC, new Part(MACHINES, name), new MachineReport.Setup("", "", ""), disk, founding);
    }

    void boot() {
      running = true;
      roster = newRoster();
    }

    private void tick() {
      world.simulator.after(500 * MS, this::tick);
      if (!running) {
        return;
      }
      heardNs.forEach((other, atNs) -> {
        if (world.simulator.nowNs() - atNs > 3_000 * MS) {
          roster.lost(other, "silent");
        }
      });
      Founding found = founding == null ? roster.founding() : null;
      if (found != null) {
        founding = found;
        roster.founded(found);
        world.initialLogs.add(name + " " + found.clusterId());
      }
      if (founding != null) {
        roster.portsChanged(portsWithoutBfd());
      }
      world.all.stream().filter(each -> !each.name.equals(name)).forEach(this::reportTo);
    }

    private Set<String> portsWithoutBfd() {
      Set<String> links = new TreeSet<>();
      for (Computer other : world.all) {
        if (!other.running || other.founding == null) {
          new Part(MACHINES, name)
              .links(FABRIC).stream()
                  .filter(link -> MACHINES.of(link).contains(MACHINES.named(other.name)))
                  .forEach(link -> links.add(link.name()));
        }
      }
      return links;
    }

    private void reportTo(Computer other) {
      MachineReport report = roster.report();
      world.simulator.after(
          world.random.nextLong(400 * MS),
          () -> {
            if (other.running && !world.cuts.contains(World.pair(this, other))) {
              other.roster.heard(name, report);
              other.roster.probed(name, true);
              other.heardNs.put(name, world.simulator.nowNs());
            }
          });
    }
  }
}
