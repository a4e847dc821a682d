package io.quorate.fabric.cause;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.trace.TraceEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, slots and requests that a failure is about. The sets grow as the timeline reveals
 * more.
 *
 * @param timeNs when the failure showed
 * @param group the group's id, or 0 if the failure names none
 * @param members the group's members, in the order of their node ids
 * @param namedRequests those of the requests that the violation itself names
 */
record Suspects(
    long timeNs,
    int group,
    List<String> members,
    Set<String> nodes,
    Set<Long> slots,
    Set<String> requests,
    Set<String> namedRequests) {
  static final Pattern GROUP = Pattern.compile(" ?\\(group (\\d{1,9})\\)$");

  static final int NAMED_MAX = 3;

  /** Suspects nothing yet. */
  static Suspects none(@Nullable Fabric fabric, int group, long timeNs) {
    PaxosGroup found = group(fabric, group);
    List<String> members = found == null ? List.of() : found.members();
    return new Suspects(
        timeNs,
        group,
        members,
        new LinkedHashSet<>(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>());
  }

  /** The group with this id or, for 0, the first. */
  static @Nullable PaxosGroup group(@Nullable Fabric fabric, int id) {
    return fabric == null || !fabric.hasPaxos()
        ? null
        : fabric.services().stream()
            .map(service -> service.group())
            .filter(each -> id == 0 || each.id() == id)
            .findFirst()
            .orElse(null);
  }

  /** Those of the run's first violation. */
  static Suspects of(SavedRun run) {
    ViolationFile saved = run.subjects();
    if (saved == null) {
      return ViolationText.suspects(run.fabric(), run.violations().getFirst());
    }
    Suspects suspects = none(run.fabric(), saved.group(), saved.timeNs());
    saved.members().forEach(suspects::addMember);
    suspects.addNamed(run.fabric(), saved.nodes());
    saved.slots().stream().limit(NAMED_MAX + 1).forEach(suspects.slots::add);
    saved.requests().stream().limit(NAMED_MAX).forEach(suspects::addRequest);
    return suspects;
  }

  void addMember(int node) {
    if (node >= 1 && node <= members.size()) {
      nodes.add(members.get(node - 1));
    }
  }

  void addRequest(String name) {
    namedRequests.add(name);
    requests.add(name);
  }

  /** A service host stands for its switch, which hands it the packets. */
  void addNamed(@Nullable Fabric fabric, List<String> words) {
    if (fabric == null) {
      return;
    }
    fabric.switches().stream().map(each -> each.name()).filter(words::contains).forEach(nodes::add);
    for (Host host : fabric.hosts()) {
      if (words.contains(host.name()) && host.role() != Host.Role.CLIENT) {
        nodes.add(host.name());
        nodes.add(host.attachedTo());
      }
    }
  }

  static int groupOf(String text) {
    Matcher named = GROUP.matcher(text);
    return text.endsWith(")") && named.find() ? Integer.parseInt(named.group(1)) : 0;
  }

  boolean isOfOtherGroup(TraceEvent event) {
    int named = group == 0 ? 0 : groupOf(event.text());
    return named != 0 && named != group;
  }

  /** True if the event is about one of the slots or, having no slot, one of the requests. */
  boolean touches(Occurrence each) {
    return each.event.slot() == TraceEvent.NO_SLOT
        ? hasRequestOf(each)
        : slots.contains(each.event.slot()) && !each.hasSlotAsBound();
  }

  boolean isOfNamedRequest(Occurrence each) {
    return each.requests().stream().anyMatch(namedRequests::contains);
  }

  boolean hasRequestOf(Occurrence each) {
    return !requests.isEmpty() && each.requests().stream().anyMatch(requests::contains);
  }
}
