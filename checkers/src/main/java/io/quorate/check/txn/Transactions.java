package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Exhaustion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks histories of transactions, banks, counters and sets. */
public final class Transactions {
  private Transactions() {}

  /** Checks a history with {@link Terms#DEFAULT}: strict serializability. */
  public static Judgement check(History history, Workload workload, Budget budget) {
    return check(history, workload, Terms.DEFAULT, budget);
  }

  /**
   * Checks a history on the calling thread. The result is deterministic, apart from timeouts and
   * cancellation. Anomalies found before the budget runs out still count.
   *
   * @throws WorkloadMismatch if an operation does not belong to the workload
   */
  public static Judgement check(History history, Workload workload, Terms terms, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    return Interpretations.check(
        history,
        new Interpretations.Judge<>(
            each -> checkUnambiguous(each, workload, terms, budget.since(beganNs)),
            each -> each.ruling() == Ruling.UNKNOWN ? null : each.ruling() == Ruling.VALID,
            Judgement::unclear));
  }

  private static Judgement checkUnambiguous(
      History history, Workload workload, Terms terms, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    AnomalyCollector findings = new AnomalyCollector(history);
    BudgetMeter meter = new BudgetMeter(budget);
    Tally tally = new Tally();
    Exhaustion why = null;
    try {
      meter.poll();
      tally =
          switch (workload) {
            case LIST_APPEND, RW_REGISTER ->
                new DependencyCheck(history, workload, terms, findings, meter).run();
            case LONG_FORK -> new LongFork(history, terms, findings, meter).run();
            case BANK ->
                KeyGroup.each(
                    history, meter, s -> new Bank(history, s, terms, findings, meter).run());
            case COUNTER ->
                KeyGroup.each(
                    history, meter, s -> new CounterCheck(history, s, findings, meter).run());
            case SET ->
                KeyGroup.each(
                    history, meter, s -> new LastReadSet(history, s, findings, meter).run());
            case SET_FULL ->
                KeyGroup.each(
                    history, meter, s -> new FullSet(history, s, terms, findings, meter).run());
          };
    } catch (BudgetMeter.Exhausted spent) {
      why = spent.why();
    }
    if (tally.conclusive() && tally.judged() == 0 && !onlyAdds(history, workload)) {
      findings.remark("no read returned, so there is nothing to check");
      tally = new Tally();
    }
    Judgement judgement = judgement(workload, terms, findings, tally, why);
    if (judgement.ruling() == Ruling.UNKNOWN
        && findings.hasAssumed()
        && why == null
        && workload.acceptsInitial()
        && terms.leavesValuesOpen()) {
      // The inferred values may be needless.
      Judgement fromNil =
          checkUnambiguous(history, workload, terms.withInitial(Map.of()), budget.since(beganNs));
      return fromNil.ruling() == Ruling.VALID ? fromNil : judgement;
    }
    return judgement;
  }

  /** A counter that nobody has tried to read has hidden no reply, and Jepsen accepts it. */
  private static boolean onlyAdds(History history, Workload workload) {
    return workload == Workload.COUNTER
        && history.calls().stream().allMatch(call -> call.f().equals("add"));
  }

  /**
   * Returns a value for {@link Terms#withInitial} that makes the history valid. Returns null if the
   * options already have one, or if none is found within the budget.
   */
  public static @Nullable Object suggestInitial(
      History history, Workload workload, Terms terms, Budget budget) {
    if (terms.initial() != null || !workload.acceptsInitial()) {
      return null;
    }
    long beganNs = budget.clockNs().getAsLong();
    try {
      TxnTable txns = new TxnTable(history, workload, terms, new BudgetMeter(budget));
      Object shown = txns.initials().suggest();
      boolean explains =
          shown != null
              && check(history, workload, terms.withInitial(shown), budget.since(beganNs)).ruling()
                  == Ruling.VALID;
      return explains ? shown : null;
    } catch (BudgetMeter.Exhausted | WorkloadMismatch _) {
      return null;
    }
  }

  /** A check's statistics (see {@link Judgement}) and whether it had enough evidence to decide. */
  record Tally(int judged, long dependencies, boolean proven, boolean conclusive) {
    Tally() {
      this(0, 0, false, false);
    }
  }

  private static Judgement judgement(
      Workload workload,
      Terms terms,
      AnomalyCollector findings,
      Tally tally,
      @Nullable Exhaustion why) {
    boolean transactional = workload == Workload.LIST_APPEND || workload == Workload.RW_REGISTER;
    Level level = transactional ? terms.level() : null;
    boolean wrong = level == null ? !findings.isEmpty() : findings.isRuledOut(level);
    boolean passes = why == null && tally.conclusive() && !findings.hasAssumed();
    Ruling ruling = wrong ? Ruling.INVALID : passes ? Ruling.VALID : Ruling.UNKNOWN;
    return new Judgement(
        workload,
        ruling,
        level,
        findings.anomalies(),
        findings.counts(),
        transactional ? findings.ruledOut() : Set.of(),
        ruling == Ruling.VALID ? List.of() : findings.remarks(),
        ruling == Ruling.VALID && tally.proven(),
        why,
        tally.judged(),
        tally.dependencies());
  }
}
