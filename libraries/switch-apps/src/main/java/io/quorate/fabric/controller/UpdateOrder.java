package io.quorate.fabric.controller;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.sampling.SamplerTables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Internal: orders the updates of different switches, so that they close before they open.
 *
 * <p>A new entry that drops is a closing. The removal or replacement of one is an opening, and so
 * is an entry for a link that the configuration has just gained. Openings are withheld while {@link
 * Closings} in the same table of other switches are unconfirmed; all else is sent at once.
 */
public final class UpdateOrder {

  /**
   * One bundle. Each switch must get its steps in order.
   *
   * @param number ascends; a {@link #sync} includes all steps with lower numbers
   * @param awaited true if {@link #confirmed} must be called once the switch has applied it
   */
  public record Step(Update update, long number, boolean awaited) {}

  /** A withheld change of one entry; null stands for no entry. */
  private record Opening(long number, @Nullable Flow before, @Nullable Flow after) {}

  private final Controller controller;
  private final Closings closings;

  /** By switch, the entries that drop, among those that it has been sent. */
  private final Map<String, Map<Flow.Key, Flow>> drops = new LinkedHashMap<>();

  /** By switch; none is empty. */
  private final Map<String, Map<Flow.Key, Opening>> withheld = new LinkedHashMap<>();

  private final Set<String> switches = new LinkedHashSet<>();
  private final Set<String> newLinks = new LinkedHashSet<>();
  private Fabric fabric;
  private LinkPorts plugs;
  private long number;

  /** A switch counts as unreachable until its {@link #sync}. */
  public UpdateOrder(Controller controller) {
    this.controller = controller;
    this.closings =
        new Closings(() -> controller.view().liveLinks().stream().filter(this::isTrunk).toList());
    this.fabric = controller.view().fabric();
    this.plugs = new LinkPorts(fabric);
    fabric.switches().forEach(each -> switches.add(each.name()));
  }

  /** Takes the updates of one event, and returns what may be sent now. */
  public List<Step> submit(List<Update> updates) {
    followFabric();
    number++;
    Map<String, Update> bundles = new LinkedHashMap<>();
    for (Update update : updates) {
      bundles.merge(update.switchName(), withhold(update, List.of()), Update::and);
    }
    newLinks.clear();
    for (String name : List.copyOf(withheld.keySet())) {
      bundles.merge(name, release(name), Update::and);
    }
    return bundles.values().stream().filter(each -> !each.isEmpty()).map(this::step).toList();
  }

  /** As {@link Controller#sync}, for a switch that has connected. */
  public Step sync(String switchName, Entries installed) {
    followFabric();
    number++;
    closings.connected(switchName, number);
    Map<Flow.Key, Flow> has = new LinkedHashMap<>();
    installed.flows().stream().filter(this::isDrop).forEach(flow -> has.put(flow.key(), flow));
    drops.put(switchName, has);
    List<Flow> lost =
        withheldOf(switchName).values().stream()
            .map(Opening::before)
            .filter(Objects::nonNull)
            .filter(flow -> has.putIfAbsent(flow.key(), flow) == null)
            .toList();
    return step(withhold(controller.sync(switchName, installed), lost).and(release(switchName)));
  }

  /** Openings wait for this switch's first {@link #sync}, since it may have anything to close. */
  public void expect(String switchName) {
    closings.expect(switchName);
  }

  /** True if the switch has had no {@link #sync} since it was last disconnected. */
  public boolean needsSync(String switchName) {
    return !closings.isSynced(switchName);
  }

  /** The switch has applied this step; returns what may be sent now. */
  public List<Step> confirmed(Step step) {
    closings.confirmed(step.update().switchName(), step.number());
    return submit(List.of());
  }

  /** The switch may have missed steps; returns what may be sent now. */
  public List<Step> disconnected(String switchName) {
    closings.disconnected(switchName);
    return submit(List.of());
  }

  /** The keys of the switch's entries whose change is withheld. */
  public Set<Flow.Key> withheldKeys(String switchName) {
    return new LinkedHashSet<>(withheldOf(switchName).keySet());
  }

  /** What the switch should hold for the time being. */
  public Entries wanted(String switchName) {
    Entries desired = controller.desired(switchName);
    Map<Flow.Key, Opening> openings = withheldOf(switchName);
    if (openings.isEmpty()) {
      return desired;
    }
    List<Flow> flows = new ArrayList<>(desired.flows());
    flows.removeIf(flow -> openings.containsKey(flow.key()));
    openings.values().stream().map(Opening::before).filter(Objects::nonNull).forEach(flows::add);
    return new Entries(desired.groups(), flows, desired.meters());
  }

  private Step step(Update update) {
    return new Step(update, number, closings.await(update.switchName()));
  }

  /** Notes the closings of an update, and returns it without its openings. */
  private Update withhold(Update update, List<Flow> restored) {
    String name = update.switchName();
    Map<Flow.Key, Flow> has = drops.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    Map<Flow.Key, Opening> openings = withheldOf(name);
    Map<Integer, Set<Link>> closedLinks = new LinkedHashMap<>();
    List<Flow> add = new ArrayList<>(restored);
    List<Flow> remove = new ArrayList<>();
    for (Flow flow : update.remove().flows()) {
      if (has.containsKey(flow.key())) {
        openings.put(flow.key(), new Opening(number, has.get(flow.key()), null));
      } else if (openings.remove(flow.key()) == null) {
        remove.add(flow);
      }
    }
    for (Flow flow : update.add().flows()) {
      Flow.Key key = flow.key();
      Link link = trunk(name, flow);
      if (isDrop(flow)) {
        openings.remove(key);
        add.add(flow);
        if (has.put(key, flow) == null) {
          Set<Link> links = closedLinks.computeIfAbsent(flow.table(), _ -> new LinkedHashSet<>());
          Optional.ofNullable(link).ifPresent(links::add);
        }
      } else if (has.containsKey(key)
          || openings.containsKey(key)
          || (link != null && newLinks.contains(link.name()))) {
        openings.put(key, new Opening(number, has.get(key), flow));
      } else {
        add.add(flow);
      }
    }
    closedLinks.forEach((table, links) -> closings.add(number, table, name, links));
    keep(name, openings);
    return update.withFlows(add, remove);
  }

  /** The openings of a switch that need wait no longer. */
  private Update release(String name) {
    Map<Flow.Key, Opening> openings = withheldOf(name);
    Map<Integer, Long> blockedFrom = new LinkedHashMap<>();
    List<Flow> add = new ArrayList<>();
    List<Flow> remove = new ArrayList<>();
    for (Flow.Key key : List.copyOf(openings.keySet())) {
      Opening opening = Objects.requireNonNull(openings.get(key));
      if (opening.number()
          < blockedFrom.computeIfAbsent(key.table(), table -> closings.firstBlocked(name, table))) {
        openings.remove(key);
        Objects.requireNonNull(drops.get(name)).remove(key);
        if (opening.after() != null) {
          add.add(opening.after());
        } else {
          remove.add(Objects.requireNonNull(opening.before()));
        }
      }
    }
    keep(name, openings);
    return new Update(name, Entries.NONE, Entries.NONE, List.of()).withFlows(add, remove);
  }

  private Map<Flow.Key, Opening> withheldOf(String name) {
    return withheld.getOrDefault(name, new LinkedHashMap<>());
  }

  private void keep(String name, Map<Flow.Key, Opening> openings) {
    var _ = openings.isEmpty() ? withheld.remove(name) : withheld.put(name, openings);
  }

  private boolean isDrop(Flow flow) {
    return (fabric.sampling() == null ? flow : SamplerTables.withoutVisits(flow))
        .actions()
        .isEmpty();
  }

  /** The link to another switch whose port the entry matches. */
  private @Nullable Link trunk(String switchName, Flow flow) {
    Link link =
        flow.match().has(Field.IN_PORT)
            ? plugs.link(switchName, (int) flow.match().value(Field.IN_PORT))
            : null;
    return link != null && isTrunk(link) ? link : null;
  }

  private boolean isTrunk(Link link) {
    return switches.contains(link.a()) && switches.contains(link.b());
  }

  @SuppressWarnings("ReferenceEquality") // Comparing fabrics takes as long as they are large.
  private void followFabric() {
    Fabric now = controller.view().fabric();
    if (now != fabric) {
      now.links().forEach(link -> newLinks.add(link.name()));
      fabric.links().forEach(link -> newLinks.remove(link.name()));
      fabric = now;
      plugs = new LinkPorts(now);
      switches.clear();
      now.switches().forEach(each -> switches.add(each.name()));
      drops.keySet().retainAll(switches);
      withheld.keySet().retainAll(switches);
      closings.retain(switches);
    }
  }
}
