package io.quorate.fabric.tally;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.plan.FlowPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the flow counters and logs of two runs of one scenario, each simulated or live.
 *
 * <p>Both runs must have the same entries and actions, except for {@link Counting#RETURNS}. Packet
 * counts must match for {@link Counting#REQUESTS}, and for {@link Counting#BOTH} if all heartbeat
 * counts match. The other counts depend on timing, host kernels or how a real switch runs programs.
 * Byte counts are ignored, because frames return from a live switch's process with a VLAN tag.
 *
 * <p>Each group's log is compared from the first slot that each run recorded.
 *
 * @param differences descriptions, log differences first; empty if the runs agree
 * @param entries the number of entries common to both runs, by kind
 * @param beatsEqual true if all heartbeat counts match
 * @param slots the number of matching log values
 */
public record Comparison(
    List<String> differences, Map<Counting, Integer> entries, boolean beatsEqual, int slots) {

  /** Limits the reported differences, since every slot may differ. */
  public static final int DIFFERENCES_MAX = 40;

  private static final String FABRIC = "fabric.yaml";

  public Comparison {
    differences = List.copyOf(differences);
    entries = Collections.unmodifiableMap(new EnumMap<>(entries));
  }

  public boolean agrees() {
    return differences.isEmpty();
  }

  /** How many entries of a kind are in both. */
  public int entries(Counting kind) {
    return entries.getOrDefault(kind, 0);
  }

  /**
   * Compares two run directories.
   *
   * @throws BadFile if either is not a finished run, or their fabrics differ
   */
  public static Comparison of(Path run, Path other) {
    return of(run, other, true);
  }

  /** Without {@code comparesCounts}, only the entries and the logs must agree. */
  public static Comparison of(Path run, Path other, boolean comparesCounts) {
    Fabric fabric = fabric(run);
    if (!isSame(fabric, fabric(other))) {
      throw BadFile.whole(
          other.toString(),
          "is a run of a different fabric from " + run,
          "give two runs of the same fabric");
    }
    return new Comparing(FlowPlan.isLarge(fabric))
        .compare(run, other, switchNames(fabric), comparesCounts);
  }

  /** Compares rewritten files, because versions may format the same fabric differently. */
  private static boolean isSame(Fabric fabric, Fabric other) {
    return FabricFile.write(fabric).equals(FabricFile.write(other));
  }

  static Set<String> switchNames(Fabric fabric) {
    return fabric.switches().stream()
        .map(Switch::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static Fabric fabric(Path run) {
    Path file = run.resolve(FABRIC);
    if (!Files.exists(file)) {
      throw BadFile.whole(
          run.toString(),
          "is not a run directory (no fabric.yaml)",
          "give a directory that a run wrote");
    }
    Fabric fabric = FabricFile.read(file);
    if (!fabric.hasPaxos()) {
      throw BadFile.whole(
          run.toString(),
          "is a run of a plain network, which has no slots or requests to compare",
          "compare two fabric files with ping --against");
    }
    return fabric;
  }

  /** An entry in both runs. */
  private record Pair(String switchName, CountedFlow one, CountedFlow other, Counting kind) {
    boolean isEqual() {
      return one.packets() == other.packets();
    }
  }

  private static final class Comparing {
    private final List<String> differences = new ArrayList<>();
    private final List<Pair> pairs = new ArrayList<>();
    private final boolean isLarge;
    private int slots;

    Comparing(boolean isLarge) {
      this.isLarge = isLarge;
    }

    Comparison compare(Path run, Path other, Set<String> switchNames, boolean comparesCounts) {
      slots(SlotsFile.read(run), SlotsFile.read(other));
      flows(FlowsFile.read(run, switchNames), FlowsFile.read(other, switchNames));
      boolean beatsEqual =
          pairs.stream().filter(each -> each.kind() == Counting.BEATS).allMatch(Pair::isEqual);
      Map<Counting, Integer> entries = new EnumMap<>(Counting.class);
      for (Pair pair : pairs) {
        entries.merge(pair.kind(), 1, Integer::sum);
        boolean demanded =
            switch (pair.kind()) {
              case REQUESTS -> true;
              case BOTH -> beatsEqual;
              case BEATS, HOSTS, RETURNS -> false;
            };
        if (comparesCounts && demanded && !pair.isEqual()) {
          differ(
              "%s %s: packet counts %s and %s"
                  .formatted(
                      pair.switchName(),
                      pair.one().flow(),
                      pair.one().packets(),
                      pair.other().packets()));
        }
      }
      return new Comparison(differences, entries, beatsEqual, slots);
    }

    private void differ(String what) {
      if (differences.size() < DIFFERENCES_MAX) {
        differences.add(what);
      }
    }

    private void flows(List<SwitchTally> one, List<SwitchTally> other) {
      Map<String, SwitchTally> others = new LinkedHashMap<>();
      other.forEach(each -> others.put(each.switchName(), each));
      for (SwitchTally each : one) {
        SwitchTally same = others.remove(each.switchName());
        if (same == null) {
          differ("switch " + each.switchName() + " is only in the first run");
        } else {
          flows(each, same);
        }
      }
      others.keySet().forEach(name -> differ("switch " + name + " is only in the second run"));
    }

    private void flows(SwitchTally one, SwitchTally other) {
      Map<SwitchTally.Key, CountedFlow> others = other.byKey();
      for (CountedFlow flow : one.byKey().values()) {
        CountedFlow same = others.remove(SwitchTally.Key.of(flow.flow()));
        if (same != null && same.flow().equals(flow.flow())) {
          pairs.add(new Pair(one.switchName(), flow, same, Counting.of(flow.flow())));
        } else if (same != null) {
          differ(
              one.switchName() + " " + flow.flow() + ": is " + same.flow() + " in the other run");
        } else {
          only(one.switchName(), flow, "first");
        }
      }
      others.values().forEach(flow -> only(one.switchName(), flow, "second"));
    }

    private void only(String switchName, CountedFlow flow, String which) {
      boolean isSpared =
          isLarge && flow.packets() == 0 && flow.flow().cookie() == FlowPlan.COOKIE_FORWARDING;
      if (Counting.of(flow.flow()) != Counting.RETURNS && !isSpared) {
        differ(switchName + " " + flow.flow() + ": only in the " + which + " run");
      }
    }

    private void slots(List<SlotsFile.Line> one, List<SlotsFile.Line> other) {
      Map<String, List<String>> groups = new TreeMap<>(byGroup(one));
      Map<String, List<String>> others = byGroup(other);
      others.keySet().forEach(group -> groups.putIfAbsent(group, List.of()));
      groups.forEach((group, lines) -> slots(group, lines, others.getOrDefault(group, List.of())));
    }

    private void slots(String group, List<String> one, List<String> other) {
      if (one.size() != other.size()) {
        differ("group %s: value counts %s and %s".formatted(group, one.size(), other.size()));
      }
      for (int at = 0; at < Math.min(one.size(), other.size()); at++) {
        if (one.get(at).equals(other.get(at))) {
          slots++;
        } else {
          differ("group %s: %s and %s".formatted(group, one.get(at), other.get(at)));
        }
      }
    }

    /** The values of each group, with slots counted from its first. */
    private static Map<String, List<String>> byGroup(List<SlotsFile.Line> lines) {
      Map<String, List<String>> groups = new TreeMap<>();
      Map<String, Long> first = new TreeMap<>();
      for (SlotsFile.Line line : lines) {
        long base = first.computeIfAbsent(line.group(), group -> line.slot());
        groups
            .computeIfAbsent(line.group(), group -> new ArrayList<>())
            .add("slot +" + (line.slot() - base) + " holds " + line.value());
      }
      return groups;
    }
  }
}
