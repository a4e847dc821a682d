package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random changes, after each of which packets must go where a plain model says. */
@Tag("slow")
final class ReachabilityModelTest {

  private static final List<String> SWITCHES = List.of("s1", "s2", "s3");
  private static final int NETWORKS = 4;

  /** Networks 0 and 1 belong to one tenant; 2 and 3, with the same addresses, to another. */
  private static final class World {
    final Cloud cloud = new Cloud(SWITCHES.toArray(String[]::new));
    final Random random;
    final List<Machine> vms = new ArrayList<>();

    /** What holds: "down PORT", "attached NETWORK", "member PORT", "open", "peers". */
    final Set<String> facts = new TreeSet<>();

    World(int seed) {
      random = new Random(seed);
      List.of("g", "members").forEach(cloud::group);
      List.of("r0", "r1").forEach(cloud::router);
      for (int n = 0; n < NETWORKS; n++) {
        cloud.network("n" + n, random.nextBoolean() ? "vxlan" : "vlan", "10.0." + n % 2 + ".0/24");
        for (int host = 2; host < 4; host++) {
          vms.add(cloud.vm(n + "." + host, "n" + n, host, any(SWITCHES), "g"));
        }
        toggleAttached(n);
      }
      toggle("open", () -> cloud.rule("open", "g", "ingress"), () -> {});
    }

    <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    static int network(Machine vm) {
      return vm.id.charAt(0) - '0';
    }

    void toggle(String fact, Runnable on, Runnable off) {
      (facts.remove(fact) || !facts.add(fact) ? off : on).run();
    }

    void toggleAttached(int n) {
      toggle(
          "attached " + n,
          () -> cloud.attach("r" + n / 2, "n" + n, 1),
          () -> cloud.remove("ports/r" + n / 2 + "-n" + n));
    }

    void change() {
      Machine vm = any(vms);
      String key = "ports/" + vm.id;
      switch (random.nextInt(8)) {
        case 0 ->
            toggle(
                "down " + vm.id,
                () -> cloud.put(key, "admin_state_up", false),
                () -> cloud.put(key, "admin_state_up", true));
        case 1 ->
            toggle(
                "member " + vm.id,
                () -> cloud.put(key, "security_groups", List.of("g", "members")),
                () -> cloud.put(key, "security_groups", List.of("g")));
        case 2 ->
            toggle(
                "open",
                () -> cloud.rule("open", "g", "ingress"),
                () -> cloud.remove("security_group_rules/open"));
        case 3 ->
            toggle(
                "peers",
                () -> cloud.rule("peers", "g", "ingress", "remote_group_id", "members"),
                () -> cloud.remove("security_group_rules/peers"));
        case 4 -> toggleAttached(network(vm));
        case 5 -> cloud.put("switches/" + any(SWITCHES), "lost", random.nextBoolean());
        default -> cloud.plug(vm, any(SWITCHES));
      }
    }

    boolean reaches(Machine from, Machine to) {
      boolean joined =
          network(from) == network(to)
              || facts.containsAll(List.of("attached " + network(from), "attached " + network(to)));
      // A remote group is a set of addresses, whichever network they are in.
      boolean member =
          vms.stream()
              .anyMatch(vm -> vm.ip().equals(from.ip()) && facts.contains("member " + vm.id));
      return joined
          && !facts.contains("down " + from.id)
          && !facts.contains("down " + to.id)
          && (facts.contains("open") || (facts.contains("peers") && member));
    }

    List<Machine> peersOf(Machine vm) {
      return vms.stream()
          .filter(it -> network(it) / 2 == network(vm) / 2 && !it.id.equals(vm.id))
          .toList();
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void packetsGoWhereTheModelSaysAndTablesAreThoseOfAFreshStart(int seed) {
    World world = new World(seed);
    int port = 1000;
    for (int step = 0; step < 40; step++) {
      world.change();
      world.cloud.advance(Duration.ofSeconds(2));
      for (Machine from : world.vms) {
        Machine to = world.any(world.peersOf(from));
        assertThat(from.udp(to.ip(), port++, 9).stream().filter(line -> line.contains("udp")))
            .as("step %d, %s to %s, with %s", step, from.id, to.id, world.facts)
            .hasSize(world.reaches(from, to) ? 1 : 0)
            .allMatch(line -> line.startsWith(to.id + ":"));
      }
    }
    world.cloud.updates.clear();
    world.cloud.startController();
    assertThat(world.cloud.updates).hasSize(SWITCHES.size()).allMatch(Update::isEmpty);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void nothingCrossesTenantsOrCirclesWhileSwitchesHoldDifferentRevisions(int seed) {
    World world = new World(seed);
    int heard = 0;
    for (int step = 0; step < 40; step++) {
      Wires.Box box = world.cloud.wires.box(world.any(SWITCHES));
      if (box.missed == null) {
        box.missed = new ArrayList<>();
      } else {
        box.catchUp();
      }
      world.change();
      for (Machine from : world.vms) {
        List<String> tenant =
            Stream.concat(Stream.of(from), world.peersOf(from).stream()).map(it -> it.id).toList();
        from.udp(world.any(world.peersOf(from)).ip(), 7, 9);
        heard += world.cloud.receivers().size();
        assertThat(world.cloud.receivers()).isSubsetOf(tenant);
        from.resolve("10.0.0.99");
        assertThat(world.cloud.receivers()).isSubsetOf(tenant);
      }
    }
    assertThat(heard).isGreaterThan(20);
  }
}
