package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which packages use each other in a circle. */
@Tag("slow")
final class PackageCyclesTest {

  /** The packages of each cycle. Remove those that leave one, and add none. */
  private static final List<String> KNOWN =
      List.of(
          "check.guess check.history check.parse",
          "fabric.app fabric.client fabric.server",
          "node node.backups node.commands node.engine node.membership node.peers node.snapshots"
              + " node.status",
          "paxos paxos.catchup paxos.consensus paxos.machine paxos.membership paxos.message"
              + " paxos.replica paxos.restart paxos.state paxos.store");

  @Test
  void noFurtherPackageIsInACycle() {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClass type : MainClasses.OURS) {
      Set<String> used = uses.computeIfAbsent(packageOf(type), _ -> new TreeSet<>());
      type.getDirectDependenciesFromSelf()
          .forEach(each -> used.add(packageOf(each.getTargetClass())));
    }
    Map<String, Set<String>> reaches = new TreeMap<>();
    uses.keySet().forEach(each -> reaches.put(each, reachedFrom(each, uses)));

    assertThat(
            reaches.keySet().stream()
                .map(each -> cycleOf(each, reaches))
                .filter(cycle -> cycle.contains(" "))
                .distinct())
        .containsExactlyInAnyOrderElementsOf(KNOWN);
  }

  @Test
  void noCycleOfTheServiceHostsHasMoreThanTwentyClasses() {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClass type : MainClasses.OURS) {
      if (packageOf(type).matches("hosts.*")) {
        Set<String> used = uses.computeIfAbsent(fileOf(type), _ -> new TreeSet<>());
        type.getDirectDependenciesFromSelf()
            .forEach(each -> used.add(fileOf(each.getTargetClass())));
      }
    }
    Map<String, Set<String>> reaches = new TreeMap<>();
    uses.keySet().forEach(each -> reaches.put(each, reachedFrom(each, uses)));

    assertThat(reaches.keySet())
        .isNotEmpty()
        .allSatisfy(
            each -> assertThat(cycleOf(each, reaches).split(" ")).hasSizeLessThanOrEqualTo(20));
  }

  private static String fileOf(JavaClass type) {
    return type.getBaseComponentType().getName().replaceAll("[$].*", "");
  }

  private static String packageOf(JavaClass type) {
    return type.getBaseComponentType().getPackageName().replace("io.quorate.", "");
  }

  private static Set<String> reachedFrom(String start, Map<String, Set<String>> uses) {
    Set<String> reached = new TreeSet<>(Set.of(start));
    for (Deque<String> open = new ArrayDeque<>(reached); !open.isEmpty(); ) {
      for (String next : uses.getOrDefault(open.pop(), Set.of())) {
        if (reached.add(next)) {
          open.push(next);
        }
      }
    }
    return reached;
  }

  /** A package with all those that it reaches and that reach it. */
  private static String cycleOf(String name, Map<String, Set<String>> reaches) {
    return reaches.getOrDefault(name, Set.of()).stream()
        .filter(other -> reaches.getOrDefault(other, Set.of()).contains(name))
        .collect(Collectors.joining(" "));
  }
}
