package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.fabric.Link;
import java.util.ArrayList;
import java.util.List;

/** Reads {@code partition} and {@code isolate}. */
public final class PartitionReader {

  private final FaultNames names;

  PartitionReader(FaultNames names) {
    this.names = names;
  }

  /** A node apart from all switches but itself; a switch keeps its own hosts. */
  Fault readIsolation(Entry entry) {
    String node = names.nodeName(entry);
    return effective(entry, new Fault.Partition(List.of(node), allBut(List.of(node)), false));
  }

  private List<String> allBut(List<String> side) {
    List<String> others = new ArrayList<>(names.switches());
    others.removeAll(side);
    side.forEach(each -> others.removeAll(names.hostsOfMembersAt(each)));
    return others;
  }

  Fault read(Entry entry) {
    Fields fields = entry.fields("a partition", List.of("from", "to", "one-way"));
    List<String> from = side(fields.need("from", "from: [S1]"), List.of());
    Entry to = fields.get("to");
    Entry oneWay = fields.get("one-way");
    List<String> others = to == null ? allBut(from) : side(to, from);
    boolean single = oneWay != null && oneWay.yesOrNo();
    return effective(entry, new Fault.Partition(from, others, single));
  }

  private List<String> side(Entry list, List<String> otherSide) {
    List<String> side = new ArrayList<>();
    for (Entry entry : list.oneOrMore("a list of nodes, like [S2, S3]")) {
      String node = names.nodeName(entry);
      if (otherSide.contains(node) && !names.mayRepeat(node)) {
        throw entry.bad(Entry.quoted(node) + " is on both sides", "remove it from one side");
      }
      if (side.contains(node) && !names.mayRepeat(node)) {
        throw entry.bad(Entry.quoted(node) + " is listed twice", "remove one");
      }
      side.add(node);
    }
    if (side.isEmpty()) {
      throw list.bad("one side of the partition is empty", "name at least one, like [S2, S3]");
    }
    return side;
  }

  /** A partition between nodes that no link joins would be silently without effect. */
  private Fault effective(Entry entry, Fault.Partition partition) {
    if (new RoleChoices(names.fabric(), partition).words().isEmpty()
        && names.fabric().links().stream().noneMatch(link -> crosses(link, partition))) {
      throw entry.bad(
          "no link joins " + partition.from() + " to " + partition.to() + ", so nothing is cut",
          "put the switches between them on one of the sides");
    }
    return partition;
  }

  public static boolean crosses(Link link, Fault.Partition partition) {
    return (partition.from().contains(link.a()) && partition.to().contains(link.b()))
        || (partition.from().contains(link.b()) && partition.to().contains(link.a()));
  }
}
