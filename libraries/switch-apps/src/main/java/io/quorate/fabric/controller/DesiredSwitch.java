package io.quorate.fabric.controller;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.LearnTemplate;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.switchapp.AppTable;
import io.quorate.fabric.switchapp.Installed;
import io.quorate.fabric.switchapp.Snapshot;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one switch should hold: the tables of the apps, the entries under {@code flows:} in the
 * fabric file, which replace those with the same key, and the entries of samplers.
 */
final class DesiredSwitch {

  private final String name;
  private final int position;
  private final Names names;
  private final Entries written;
  private final SamplerTables samplers;
  private final Set<Object> writtenKeys = new LinkedHashSet<>();
  private final List<AppTable> tables = new ArrayList<>();
  private final Map<Object, Installed> held = new LinkedHashMap<>();

  /**
   * The samplers' own entries depend only on which tables have entries, and which have one of
   * priority 0. So one example stands for the keys of each of these kinds.
   */
  private final SortedMap<Flow, Set<Flow.Key>> keysByExample =
      new TreeMap<>(Comparator.comparingInt(Flow::table).thenComparingInt(Flow::priority));

  private List<Flow> samplerEntries = List.of();

  /** For the keys that have changed since the last update, what the switch held then. */
  private Map<Object, @Nullable Installed> sent = new LinkedHashMap<>();

  private Set<Installed.Announcement> unannounced = new LinkedHashSet<>();
  private final List<String> warnings = new ArrayList<>();
  private @Nullable Entries entries;

  DesiredSwitch(String name, int position, Names names, Entries written, SamplerTables samplers) {
    this.name = name;
    this.position = position;
    this.names = names;
    this.written = written;
    this.samplers = samplers;
  }

  int position() {
    return position;
  }

  Names names() {
    return names;
  }

  List<AppTable> tables() {
    return tables;
  }

  /** Computes everything for the first time, without an update. Throws {@link BadFile}. */
  void fill(Snapshot snapshot, List<App> apps) {
    for (App app : apps) {
      tables.add(snapshot.watch(app, name, names));
      tables.getLast().check();
    }
    Stream.of(
            written.groups().stream().<Installed>map(Installed.OfGroup::new),
            written.meters().stream().<Installed>map(Installed.OfMeter::new),
            written.flows().stream().<Installed>map(Installed.OfFlow::new))
        .flatMap(things -> things)
        .forEach(thing -> {
          if (!writtenKeys.add(thing.key()) && thing.key() instanceof Installed.Id id) {
            throw definedTwice(id);
          }
          putSampled(thing.key(), thing);
        });
    for (AppTable table : tables) {
      requireFit(table);
      take(table);
    }
    sent = new LinkedHashMap<>();
  }

  /** The next update leads here from what was sent for another configuration, if anything. */
  void succeed(@Nullable DesiredSwitch previous) {
    keysInOrder().forEach(key -> sent.put(key, null));
    if (previous != null) {
      sent.putAll(previous.held);
      sent.putAll(previous.sent);
    }
  }

  /**
   * Throws {@link BadFile} if a changed table does not go with the others. One that has not grown
   * always has room, so a full switch still loses the entries that it should lose.
   */
  void requireFit(AppTable table) {
    int flows = written.flows().size();
    for (AppTable each : tables) {
      flows += each.flows();
    }
    if (flows > Pipeline.FLOWS_MAX && table.hasGrown()) {
      throw BadFile.whole(
          "switch " + name, flows + " entries", "a switch holds at most " + Pipeline.FLOWS_MAX);
    }
    for (Object key : table.changedKeys()) {
      if (key instanceof Installed.Id id
          && table.get(id) != null
          && (writtenKeys.contains(id) || holders(id).count() > 1)) {
        throw definedTwice(id);
      }
    }
  }

  private Stream<AppTable> holders(Installed.Id id) {
    return tables.stream().filter(each -> each.get(id) != null);
  }

  private BadFile definedTwice(Installed.Id id) {
    return BadFile.whole(
        "switch " + name, id.kind() + " " + id.number() + " is defined twice", "choose another id");
  }

  /** Takes over the changes of a table that fits. */
  void take(AppTable table) {
    for (Object key : table.changedKeys()) {
      // A group may pass from one app to another.
      AppTable from = key instanceof Installed.Id id ? holders(id).findAny().orElse(table) : table;
      if (!writtenKeys.contains(key)) {
        putSampled(key, from.get(key));
      }
    }
    table.accept();
    entries = null;
    if (!samplers.selections().isEmpty()) {
      updateSamplerEntries();
    }
  }

  private void putSampled(Object key, @Nullable Installed thing) {
    if (samplers.selections().isEmpty() || !(key instanceof Flow.Key flowKey)) {
      put(key, thing);
      return;
    }
    Flow example =
        new Flow(flowKey.table(), Math.min(flowKey.priority(), 1), 0, 0, 0, Match.ANY, List.of());
    Set<Flow.Key> keys = keysByExample.computeIfAbsent(example, _ -> new LinkedHashSet<>());
    if (thing instanceof Installed.OfFlow(Flow flow)) {
      keys.add(flowKey);
      put(key, new Installed.OfFlow(samplers.addTo(List.of(flow)).getFirst()));
    } else {
      keys.remove(flowKey);
      put(key, null);
    }
    if (keys.isEmpty()) {
      keysByExample.remove(example);
    }
  }

  private void updateSamplerEntries() {
    for (Flow flow : samplerEntries) {
      if (new Installed.OfFlow(flow).equals(held.get(flow.key()))) {
        put(flow.key(), null);
      }
    }
    List<Flow> all = samplers.addTo(List.copyOf(keysByExample.keySet()));
    samplerEntries = all.subList(keysByExample.size(), all.size());
    samplerEntries.forEach(flow -> put(flow.key(), new Installed.OfFlow(flow)));
  }

  private void put(Object key, @Nullable Installed thing) {
    Installed before = thing == null ? held.remove(key) : held.put(key, thing);
    if (!sent.containsKey(key)) {
      sent.put(key, before);
    }
    if (before == null && thing instanceof Installed.Warning warning) {
      warnings.add(warning.line());
    }
    if (key instanceof Installed.Announcement announcement && !Objects.equals(before, thing)) {
      var _ = thing == null ? unannounced.remove(announcement) : unannounced.add(announcement);
    }
  }

  /** The apps' warnings that are new since the last call. */
  List<String> takeWarnings() {
    List<String> taken = List.copyOf(warnings);
    warnings.clear();
    return taken;
  }

  boolean hasAnnouncements() {
    return !unannounced.isEmpty();
  }

  /** The announcements that are new since the last call. */
  List<PacketOut> takeAnnouncements() {
    List<PacketOut> frames =
        unannounced.stream()
            .map(each -> new PacketOut(name, each.port(), HexFormat.of().parseHex(each.frame())))
            .toList();
    unannounced = new LinkedHashSet<>();
    return frames;
  }

  Update takeUpdate() {
    List<Installed> add = new ArrayList<>();
    List<Installed> remove = new ArrayList<>();
    List<Long> staleCookies = new ArrayList<>();
    sent.forEach((key, before) -> {
      Installed now = held.get(key);
      if (now == null && before instanceof Installed.Learned(long cookie)) {
        staleCookies.add(cookie);
      } else if (!Objects.equals(now, before)) {
        (now == null ? remove : add).add(now == null ? Objects.requireNonNull(before) : now);
      }
    });
    sent = new LinkedHashMap<>();
    return new Update(name, entries(add), entries(remove), staleCookies);
  }

  /** Null if the switch should hold no entry with this key. */
  @Nullable Flow flow(Flow.Key key) {
    return held.get(key) instanceof Installed.OfFlow(Flow flow) ? flow : null;
  }

  /** In an order that does not depend on the events so far. */
  Entries entries() {
    if (entries == null) {
      entries = entries(keysInOrder().stream().map(held::get).toList());
    }
    return entries;
  }

  private Set<Object> keysInOrder() {
    Set<Object> keys = LinkedHashSet.newLinkedHashSet(held.size());
    writtenKeys.stream().filter(Installed.Id.class::isInstance).forEach(keys::add);
    tables.forEach(table -> table.forEachKey(keys::add));
    keys.addAll(writtenKeys);
    samplerEntries.forEach(flow -> keys.add(flow.key()));
    // The table of an app that has failed differs from the one that stays in force.
    keys.retainAll(held.keySet());
    if (keys.size() < held.size()) {
      keys.addAll(held.keySet());
    }
    return keys;
  }

  private static Entries entries(Collection<Installed> things) {
    if (things.isEmpty()) {
      return Entries.NONE;
    }
    List<Group> groups = new ArrayList<>();
    List<Flow> flows = new ArrayList<>();
    List<Meter> meters = new ArrayList<>();
    for (Installed thing : things) {
      switch (thing) {
        case Installed.OfGroup(Group group) -> groups.add(group);
        case Installed.OfFlow(Flow flow) -> flows.add(flow);
        case Installed.OfMeter(Meter meter) -> meters.add(meter);
        case Installed.Learned _, Installed.Announcement _, Installed.Warning _ -> {}
      }
    }
    return new Entries(groups, flows, meters);
  }

  Update since(Entries installed) {
    // An entry that learns goes on doing so until the update arrives.
    List<Long> stale =
        Stream.concat(
                installed.flows().stream().map(Flow::cookie),
                templates(installed).map(LearnTemplate::cookie))
            .filter(Table::isLearned)
            .distinct()
            .filter(cookie -> !held.containsKey(new Installed.Learned(cookie).key()))
            .toList();
    List<LearnTemplate> templates = templates(written).toList();
    List<Flow> others =
        installed.flows().stream()
            .filter(flow ->
                !Table.isLearned(flow.cookie())
                    && templates.stream().noneMatch(each -> made(each, flow)))
            .toList();
    return Update.between(
        name, new Entries(installed.groups(), others, installed.meters()), entries(), stale);
  }

  private static Stream<LearnTemplate> templates(Entries of) {
    return of.flows().stream()
        .flatMap(flow -> flow.actions().stream())
        .flatMap(action ->
            action instanceof Action.Learn learn ? Stream.of(learn.template()) : Stream.empty());
  }

  private boolean made(LearnTemplate template, Flow flow) {
    return template.table() == flow.table()
        && template.priority() == flow.priority()
        && template.cookie() == flow.cookie()
        && !writtenKeys.contains(flow.key());
  }
}
