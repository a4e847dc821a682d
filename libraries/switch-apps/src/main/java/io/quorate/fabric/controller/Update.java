package io.quorate.fabric.controller;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The changes to one switch, to be applied as one bundle in the order of {@link #applyTo}.
 *
 * @param add new entries, and replacements for those with the same key or id
 * @param staleCookies all entries with these cookies, which the switch has learned, are deleted
 */
public record Update(String switchName, Entries add, Entries remove, List<Long> staleCookies) {

  public Update {
    staleCookies = List.copyOf(staleCookies);
  }

  static Update between(String switchName, Entries before, Entries after, List<Long> staleCookies) {
    return new Update(
        switchName,
        new Entries(
            without(after.groups(), before.groups(), group -> group),
            without(after.flows(), before.flows(), flow -> flow),
            without(after.meters(), before.meters(), meter -> meter)),
        new Entries(
            without(before.groups(), after.groups(), Group::id),
            without(before.flows(), after.flows(), Flow::key),
            without(before.meters(), after.meters(), Meter::id)),
        staleCookies);
  }

  private static <T> List<T> without(List<T> all, List<T> others, Function<T, Object> key) {
    Set<Object> excluded = LinkedHashSet.newLinkedHashSet(others.size());
    others.forEach(each -> excluded.add(key.apply(each)));
    return all.stream().filter(each -> !excluded.contains(key.apply(each))).toList();
  }

  Update withFlows(List<Flow> added, List<Flow> removed) {
    return new Update(
        switchName,
        new Entries(add.groups(), added, add.meters()),
        new Entries(remove.groups(), removed, remove.meters()),
        staleCookies);
  }

  /** This update and then another, which has only flows and re-adds none that this one removes. */
  Update and(Update later) {
    List<Flow> kept =
        without(add.flows(), both(later.add.flows(), later.remove.flows()), Flow::key);
    return withFlows(both(kept, later.add.flows()), both(remove.flows(), later.remove.flows()));
  }

  private static List<Flow> both(List<Flow> first, List<Flow> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  int size() {
    return Stream.of(add, remove)
        .mapToInt(each -> each.flows().size() + each.groups().size() + each.meters().size())
        .sum();
  }

  public boolean isEmpty() {
    return add.equals(Entries.NONE) && remove.equals(Entries.NONE) && staleCookies.isEmpty();
  }

  /** Applies the changes to a simulated switch. */
  public void applyTo(Pipeline pipeline, long nowNs) {
    add.meters().forEach(meter -> pipeline.putMeter(meter, nowNs));
    add.groups().forEach(pipeline::putGroup);
    remove
        .flows()
        .forEach(flow -> pipeline.deleteStrict(flow.table(), flow.match(), flow.priority()));
    staleCookies.forEach(cookie -> pipeline.delete(cookie, -1L));
    add.flows().forEach(flow -> pipeline.add(flow, nowNs));
    remove.groups().forEach(group -> pipeline.removeGroup(group.id()));
    remove.meters().forEach(meter -> pipeline.removeMeter(meter.id()));
  }
}
