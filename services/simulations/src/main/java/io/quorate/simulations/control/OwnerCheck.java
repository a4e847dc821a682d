package io.quorate.simulations.control;

import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares who changes one switch, and what it deletes, with the owners that the store names. */
final class OwnerCheck {

  /** An owner, and the length of the log when it became one. */
  private record Term(String controller, long generation, int since) {}

  private final RunScope scope;
  private final CommitLog log;
  private final String switchName;
  private final List<Term> terms = new ArrayList<>();

  /** The latest owner that has changed the tables since the switch started. */
  private @Nullable Term writer;

  private boolean isWrittenByFormerOwner;

  OwnerCheck(RunScope scope, CommitLog log, String switchName) {
    this.scope = scope;
    this.log = log;
    this.switchName = switchName;
    log.watch(_ -> log.find("owners", switchName).ifPresent(this::owned));
    log.watch(commit -> log.written(commit, "switches").forEach(this::described));
  }

  private void described(StoredObject known) {
    scope.count(Figure.SWITCHES_LOST, known.id().equals(switchName) && known.flag("lost") ? 1 : 0);
  }

  private void owned(StoredObject owner) {
    long generation = owner.number("generation");
    if (terms.isEmpty()
        || terms.getLast().generation != generation
        || !owner.is("controller", terms.getLast().controller)) {
      scope.count(Figure.TAKEOVERS, terms.isEmpty() ? 0 : 1);
      terms.add(new Term(owner.text("controller"), generation, log.size()));
    }
  }

  /** A switch that restarts forgets all roles, so it cannot tell a former owner. */
  void restarted() {
    writer = null;
  }

  /** True if the switch has restarted, and has since had its tables only from former owners. */
  boolean isWrittenByFormerOwner() {
    return isWrittenByFormerOwner;
  }

  /** The switch has accepted an update. */
  void changedBy(String controller) {
    boolean isFirst = writer == null;
    Term term = latest(each -> each.controller.equals(controller));
    if (term == null) {
      scope.violated(
          ControlInvariant.OWNERS_FENCED,
          "%s changed the tables of %s, which it has never owned",
          controller,
          switchName);
    } else if (writer != null && term.since < writer.since) {
      scope.violated(
          ControlInvariant.OWNERS_FENCED,
          "%s, a former owner of %s, changed its tables after the later owner %s had",
          controller,
          switchName,
          writer.controller);
    } else {
      writer = term;
      isWrittenByFormerOwner = !term.equals(terms.getLast()) && (isFirst || isWrittenByFormerOwner);
    }
  }

  private @Nullable Term latest(Predicate<Term> condition) {
    return terms.reversed().stream().filter(condition).findFirst().orElse(null);
  }

  /**
   * The first update after a controller has read the tables. The controller may lag, so a flow
   * counts as wanted only if every revision since it became the owner implies it.
   *
   * @param interfaces those of the switch, which have not changed since the read
   */
  void resynced(
      String controller, long generation, Update update, List<InterfaceRecord> interfaces) {
    Term term = latest(each -> each.controller.equals(controller) && each.generation <= generation);
    Map<Flow.Key, Flow> deleted = new LinkedHashMap<>();
    update.remove().flows().forEach(flow -> deleted.put(flow.key(), flow));
    update.add().flows().forEach(flow -> deleted.remove(flow.key()));
    int first = term == null ? log.size() : term.since;
    for (int size = log.size(); size >= first && !deleted.isEmpty(); size--) {
      if (size == log.size() || !isHeartbeat(log.commit(size + 1))) {
        deleted.keySet().retainAll(wanted(size, interfaces));
      }
    }
    if (!deleted.isEmpty()) {
      scope.violated(
          ControlInvariant.FLOWS_KEPT,
          "after reading the tables of %s, %s deleted %s that the store implies, such as %s",
          switchName,
          controller,
          Line.counted(deleted.size(), "flow"),
          deleted.values().iterator().next());
    }
  }

  private static boolean isHeartbeat(Commit commit) {
    return commit.writes().keySet().stream().allMatch(key -> key.startsWith("controllers/"));
  }

  private Set<Flow.Key> wanted(int size, List<InterfaceRecord> interfaces) {
    SortedMap<String, String> records = log.contents(size);
    records.keySet().removeIf(key -> key.startsWith(InterfaceRecord.prefix(switchName)));
    interfaces.forEach(
        each -> records.put(InterfaceRecord.key(switchName, each.name()), JsonText.write(each)));
    Set<Flow.Key> keys = new LinkedHashSet<>();
    new ImpliedFlows(records).of(switchName).flows().forEach(flow -> keys.add(flow.key()));
    return keys;
  }
}
