package io.quorate.check.monitor;

/** Checks one partition. If it decides a slice without crashes, it also decides every prefix. */
interface Monitor {
  /** Throws {@link BudgetMeter.Exhausted} if the budget runs out. */
  MonitorResult judge(Slice slice);
}
