package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import io.quorate.check.txn.Transactions.Tally;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's bank workload ({@code jepsen.tests.bank}): the balances in every read must add up to the
 * same total, and none may be nil or negative. As in Jepsen, a read may omit empty accounts. Unless
 * the options give the total, a read must show it before any transfer begins.
 */
final class Bank {
  private final History history;
  private final KeyGroup group;
  private final Terms terms;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private @Nullable Long total;

  /** Accounts named by a transfer or by the first read, as text, because JSON keys are strings. */
  private final Set<String> accounts = new HashSet<>();

  private @Nullable Set<?> firstRead;

  /** The first return that proves that the accounts exist; earlier reads may be empty. */
  private int createdBy = History.NEVER;

  private int firstBalancesAt = History.NEVER;
  private int firstTransferAt = History.NEVER;

  Bank(History history, KeyGroup group, Terms terms, AnomalyCollector findings, BudgetMeter meter) {
    this.history = history;
    this.group = group;
    this.terms = terms;
    this.findings = findings;
    this.meter = meter;
    this.total = terms.total();
  }

  Tally run() {
    group.operations().forEach(this::noteAccounts);
    int reads = 0;
    for (int op : group.operations()) {
      meter.step();
      Call call = history.call(op);
      switch (call.f()) {
        case "transfer" -> {}
        case "read" -> {
          if (call.outcome() == Outcome.OK) {
            read(op, call.output());
            reads++;
          }
        }
        default -> throw mismatch(op);
      }
    }
    if (terms.total() == null && total != null && firstBalancesAt > firstTransferAt) {
      findings.assume(
          "no read%s returned before the first transfer, so the initial sum is unknown; if it was %s, pass --total %s"
              .formatted(group.named(), total, total));
    }
    boolean allEmpty = reads > 0 && firstRead == null;
    if (allEmpty) {
      findings.remark("every read" + group.named() + " is empty");
    }
    return new Tally(reads, 0, false, !allEmpty);
  }

  private WorkloadMismatch mismatch(int op) {
    return new WorkloadMismatch(
        Workload.BANK,
        history.operation(op),
        "transfer {:from a, :to b, :amount n}, read {account balance ...}, with sums of 64 bits");
  }

  private void read(int op, @Nullable Object value) {
    if (!(value instanceof Map<?, ?> balances)) {
      throw mismatch(op);
    }
    if (isBlank(balances)) {
      if (history.invokedAt(op) > createdBy) {
        found(AnomalyKind.MISSING_BALANCE, op, "no account has a balance");
      }
      return;
    }
    long sum = 0;
    boolean missing = false;
    for (Map.Entry<?, ?> balance : balances.entrySet()) {
      if (balance.getValue() instanceof Long n) {
        sum = added(op, sum, n);
        negative(op, balance.getKey(), n);
      } else if (balance.getValue() == null) {
        missing = true;
      } else {
        throw mismatch(op);
      }
    }
    if (firstRead == null) {
      firstRead = balances.keySet();
      firstRead.forEach(account -> accounts.add(name(account)));
    }
    boolean wrongTotal = total != null && total != sum;
    if (missing || (wrongTotal && !balances.keySet().containsAll(firstRead))) {
      found(AnomalyKind.MISSING_BALANCE, op, "an account has no balance");
    } else if (balances.entrySet().stream().anyMatch(this::isUnexpected)) {
      found(AnomalyKind.UNEXPECTED_ACCOUNT, op, "an account appeared that was not there before");
    } else {
      sum(op, sum);
    }
  }

  /** Before the accounts exist, a read returns no rows, or nil for each account. */
  private static boolean isBlank(Map<?, ?> balances) {
    return balances.values().stream().allMatch(Objects::isNull);
  }

  private long added(int op, long a, long b) {
    try {
      return Math.addExact(a, b);
    } catch (ArithmeticException _) {
      throw mismatch(op);
    }
  }

  private void sum(int op, long sum) {
    long expected = total == null ? sum : total;
    total = expected;
    if (sum != expected) {
      found(
          AnomalyKind.WRONG_TOTAL, op, "the balances add up to " + sum + " instead of " + expected);
    }
  }

  private void negative(int op, @Nullable Object account, long balance) {
    if (balance < 0 && !terms.negativeBalances()) {
      found(
          AnomalyKind.NEGATIVE_BALANCE,
          op,
          "account " + Edn.print(account) + " is overdrawn by " + Long.toUnsignedString(-balance));
    }
  }

  private void found(AnomalyKind kind, int op, String what) {
    findings.report(kind, List.of(op), what);
  }

  private void noteAccounts(int op) {
    Call call = history.call(op);
    boolean hasBalances = call.output() instanceof Map<?, ?> balances && !isBlank(balances);
    if (call.outcome() == Outcome.OK && (hasBalances || call.f().equals("transfer"))) {
      createdBy = Math.min(createdBy, history.returnedAt(op));
    }
    if (call.f().equals("transfer")) {
      firstTransferAt = Math.min(firstTransferAt, history.invokedAt(op));
    } else if (call.outcome() == Outcome.OK && hasBalances) {
      firstBalancesAt = Math.min(firstBalancesAt, history.returnedAt(op));
    }
    if (call.f().equals("transfer") && call.input() instanceof List<?> fromTo) {
      fromTo.stream().limit(2).forEach(account -> accounts.add(name(account)));
    }
    if (call.f().equals("transfer") && call.input() instanceof Map<?, ?> transfer) {
      transfer.forEach((field, account) -> {
        if (!name(field).equals("amount")) {
          accounts.add(name(account));
        }
      });
    }
  }

  private static String name(@Nullable Object value) {
    return value instanceof Keyword keyword ? keyword.name() : String.valueOf(value);
  }

  private boolean isUnexpected(Map.Entry<?, ?> balance) {
    return !accounts.contains(name(balance.getKey())) && !Objects.equals(balance.getValue(), 0L);
  }
}
