package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Pipeline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the pieces of one table have added, counted, since several may add the same. Only what has
 * come or gone is parsed and checked.
 */
final class Contents {

  /** A group before it is parsed. */
  record GroupText(String text) {}

  /** One distinct thing. */
  final class Slot implements Part {
    /** A {@link Table.Line}, a {@link Flow}, a {@link GroupText} or an {@link Installed}. */
    final Object source;

    private int count;
    private @Nullable Installed parsed;
    private List<Installed.Id> needs = List.of();

    private Slot(Object source) {
      this.source = source;
    }

    /** Of an entry. */
    String text() {
      return source instanceof Table.Line line ? line.text() : source.toString();
    }

    @Nullable Installed parsed() {
      return parsed;
    }

    @Override
    public void release() {
      if (--count == 0) {
        unchecked.add(this);
      }
    }

    @Override
    public void visit(Consumer<Slot> visitor) {
      visitor.accept(this);
    }
  }

  /** Stops an app that adds without end. What has gone counts until the next {@link #parse}. */
  private static final int SLOTS_MAX = 3 * Pipeline.FLOWS_MAX;

  private final Map<Object, Slot> slots = new LinkedHashMap<>();
  private final List<Slot> unchecked = new ArrayList<>();
  private final Map<Slot, RuntimeException> malformed = new LinkedHashMap<>();
  private final Map<Object, List<Slot>> byKey = new LinkedHashMap<>();
  private final Map<Installed.Id, Integer> needed = new LinkedHashMap<>();

  /** The keys whose things have come, gone or changed since {@link #accept}. */
  private Set<Object> changed = new LinkedHashSet<>();

  private int flows;

  Slot add(Object source) {
    Slot slot = slots.get(source);
    if (slot == null) {
      if (slots.size() == SLOTS_MAX) {
        throw tooMany();
      }
      slot = new Slot(source);
      slots.put(source, slot);
      unchecked.add(slot);
    }
    slot.count++;
    return slot;
  }

  private static IllegalArgumentException tooMany() {
    return AppErrors.refusal(
        "more than " + Pipeline.FLOWS_MAX + " entries", "a switch cannot hold more");
  }

  /** Catches up with what the pieces have added and released. */
  void parse(EntryParser parser) {
    for (Slot slot : unchecked) {
      if (slot.count == 0) {
        slots.remove(slot.source);
        malformed.remove(slot);
        setParsed(slot, null);
      } else if (slot.parsed == null) {
        try {
          setParsed(slot, parse(slot, parser));
        } catch (FlowSyntaxException | IllegalArgumentException e) {
          malformed.put(slot, e);
        }
      }
    }
    unchecked.clear();
  }

  private static Installed parse(Slot slot, EntryParser parser) {
    return switch (slot.source) {
      case Table.Line line -> flow(slot, parser, () -> parser.parse(line.text()));
      case Flow flow -> flow(slot, parser, () -> flow);
      case GroupText(String text) -> new Installed.OfGroup(FlowSyntax.group(text, parser.names()));
      default -> (Installed) slot.source;
    };
  }

  private static Installed flow(Slot slot, EntryParser parser, Supplier<Flow> source) {
    try {
      Flow flow = source.get();
      slot.needs = parser.needs(flow);
      return new Installed.OfFlow(flow);
    } catch (FlowSyntaxException e) {
      throw refusal(slot, String.valueOf(e.getMessage()));
    }
  }

  /** Enters a slot under its key, or with null removes it. */
  private void setParsed(Slot slot, @Nullable Installed parsed) {
    Installed thing = parsed == null ? slot.parsed : parsed;
    if (thing == null) {
      return;
    }
    slot.parsed = parsed;
    int step = parsed == null ? -1 : 1;
    Object key = thing.key();
    List<Slot> same = byKey.computeIfAbsent(key, _ -> new ArrayList<>(1));
    var _ = parsed == null ? same.remove(slot) : same.add(slot);
    if (same.size() == (parsed == null ? 0 : 1) && thing instanceof Installed.OfFlow) {
      flows += step;
    }
    if (same.isEmpty()) {
      byKey.remove(key);
    }
    changed.add(key);
    for (Installed.Id id : slot.needs) {
      needed.merge(id, step, (a, b) -> a + b == 0 ? null : a + b);
      changed.add(id);
    }
  }

  /** Throws if the table cannot be installed. It could when it was last accepted. */
  void check() {
    if (!malformed.isEmpty()) {
      throw malformed.values().iterator().next();
    }
    if (flows > Pipeline.FLOWS_MAX) {
      throw tooMany();
    }
    for (Object key : changed) {
      List<Slot> same = byKey.getOrDefault(key, List.of());
      for (int i = 1; i < same.size(); i++) {
        if (!Objects.equals(same.get(i).parsed, same.getFirst().parsed)) {
          throw conflict(same.get(i));
        }
      }
      if (same.isEmpty() && key instanceof Installed.Id id && needed.containsKey(id)) {
        throw missing(id);
      }
    }
  }

  private static IllegalArgumentException conflict(Slot slot) {
    return switch (Objects.requireNonNull(slot.parsed)) {
      case Installed.OfFlow _ ->
          refusal(slot, "another entry has the same match and priority; change one");
      case Installed.OfMeter limit -> Table.badRate(limit.meter().bands().getFirst().rate());
      case Installed.OfGroup each ->
          AppErrors.refusal(
              "group " + each.group().id() + " is defined twice", "choose another id");
      case Installed.Learned _, Installed.Announcement _, Installed.Warning _ ->
          throw new AssertionError("equal keys are the same thing");
    };
  }

  private IllegalArgumentException missing(Installed.Id id) {
    Slot user =
        slots.values().stream().filter(slot -> slot.needs.contains(id)).findFirst().orElseThrow();
    return refusal(
        user,
        switch (id.kind()) {
          case "group" -> "there is no such group; use Table.addGroup";
          case "meter" -> "there is no such meter; use Table.limit";
          default -> "the controller would delete what it learns; use Table.learn";
        });
  }

  private static IllegalArgumentException refusal(Slot slot, String message) {
    String entry = slot.text().substring(Math.max(0, slot.text().indexOf("priority=")));
    return new IllegalArgumentException("entry '" + entry + "': " + message);
  }

  Collection<Slot> slots() {
    return slots.values();
  }

  int flows() {
    return flows;
  }

  @Nullable Installed get(Object key) {
    List<Slot> same = byKey.get(key);
    return same == null ? null : same.getFirst().parsed;
  }

  Set<Object> changed() {
    return changed;
  }

  /** Starts a new set, because clearing a hash set takes as long as its greatest size. */
  void accept() {
    changed = new LinkedHashSet<>();
  }
}
