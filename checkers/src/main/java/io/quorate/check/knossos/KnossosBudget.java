package io.quorate.check.knossos;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Exhaustion;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import org.jspecify.annotations.Nullable;

/** Enforces a budget on Knossos. Memory is measured as heap growth after garbage collection. */
final class KnossosBudget {
  /** A heap this full counts as exhausted, whatever the budget. */
  private static final double FULL = 0.9;

  private final Budget budget;
  private final long reachableAtFirst;
  private final BudgetMeter meter;

  KnossosBudget(Budget budget) {
    this.budget = budget;
    this.reachableAtFirst = reachableBytes();
    this.meter = new BudgetMeter(budget);
  }

  @Nullable Exhaustion spent() {
    Exhaustion expired = meter.expired();
    if (expired != null) {
      return expired;
    }
    long reachable = reachableBytes();
    boolean full = reachable > FULL * Runtime.getRuntime().maxMemory();
    return full || reachable - reachableAtFirst > budget.memoryBytes() ? Exhaustion.MEMORY : null;
  }

  private static long reachableBytes() {
    long bytes = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage left = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
      bytes += left == null ? 0 : left.getUsed();
    }
    return bytes;
  }
}
