package io.quorate.check.verdict;

import io.quorate.check.history.Edn;
import io.quorate.check.history.Operation;
import java.util.function.IntFunction;

/** Formats a verdict as text. */
final class Explanation {
  /** Only the end of a long prefix is printed. */
  private static final int PREFIX_SHOWN = 10;

  private final IntFunction<String> clients;

  /** {@code clients} gives the name of a process. */
  Explanation(IntFunction<String> clients) {
    this.clients = clients;
  }

  String of(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid v -> valid(v.effort());
      case Verdict.Invalid v -> invalid(v.deadEnd());
      case Verdict.Unknown v -> unknown(v);
    };
  }

  private static String valid(Effort effort) {
    return String.format(
        "linearizable: an order explains %s%s%s",
        effort.operations() == 1 ? "the only operation" : "all " + operations(effort.operations()),
        inPartitions(effort.partitions()),
        leftOut(effort.leftOut()));
  }

  private static String inPartitions(int partitions) {
    return partitions > 1 ? " in " + partitions + " independent parts" : "";
  }

  private static String leftOut(int count) {
    return count > 0 ? "; " + count + " failed or had no observable effect" : "";
  }

  private String invalid(DeadEnd end) {
    StringBuilder text = new StringBuilder("not linearizable");
    text.append(about(end));
    Operation first = end.stuck().getFirst().operation();
    boolean isRecorded = end.prefix().isRecorded();
    text.append(
        isRecorded
            ? ": in the log's order, the first wrong reply is that of "
            : ": no order explains it up to the return of ");
    text.append(
        String.format(
            "%s (operation %s, %s)\n", first.call(), first.id(), clients.apply(first.process())));
    text.append(prefix(end, isRecorded ? "before it, the log has" : "the longest order places"));
    text.append("the state is then ").append(end.state());
    text.append(next(end));
    return text.toString();
  }

  private String unknown(Verdict.Unknown v) {
    StringBuilder text = new StringBuilder("unknown: ");
    text.append(
        switch (v.why()) {
          case TIME -> "the time budget ran out";
          case MEMORY -> "the memory budget ran out";
          case CANCELLED -> "cancelled";
          case UNSUITED -> "this check cannot decide the history";
        });
    if (v.why() == Exhaustion.UNSUITED) {
      return text.toString();
    }
    if (v.effort().configurations() <= 1 && v.effort().decided() == 0) {
      return text.append("; nothing is known").toString();
    }
    text.append(
        String.format(
            "; %s of %s independent parts are linearizable",
            v.effort().decided(), v.effort().partitions()));
    DeadEnd end = v.furthest();
    if (end != null) {
      text.append(
          String.format(
              "\nin an undecided part%s, %s of %s completed operations were placed\n",
              about(end), end.placed(), end.total()));
      text.append(prefix(end, "the furthest order that was reached places"));
      text.append("the state is then ").append(end.state());
      text.append("; the search stopped there");
    }
    return text.toString();
  }

  private static String about(DeadEnd end) {
    return end.partition() == null ? "" : " (key " + Edn.print(end.partition()) + ")";
  }

  private String prefix(DeadEnd end, String places) {
    Order prefix = end.prefix();
    // An engine may know only the end of the order.
    int size = Math.max(end.placed(), prefix.size());
    if (prefix.isEmpty()) {
      return places + " " + (size == 0 ? "nothing" : operations(size)) + "; ";
    }
    StringBuilder text = new StringBuilder();
    int from = Math.max(0, prefix.size() - PREFIX_SHOWN);
    text.append(places).append(' ').append(operations(size));
    text.append(size - prefix.size() + from > 0 ? ", ending with\n" : ":\n");
    for (Operation operation : prefix.subList(from, prefix.size())) {
      text.append(row(operation)).append('\n');
    }
    return text.toString();
  }

  private String row(Operation operation) {
    return operation.row(clients.apply(operation.process()));
  }

  private static String operations(int count) {
    return count == 1 ? "1 operation" : count + " operations";
  }

  private String next(DeadEnd end) {
    StringBuilder text = new StringBuilder();
    text.append(end.stuck().isEmpty() ? "" : ", and of the operations that might come next");
    for (Stuck stuck : end.stuck()) {
      text.append('\n').append(row(stuck.operation()));
      text.append(
          stuck.refused()
              ? "  -- rejected in this state"
              : "  -- possible, but leads to a dead end");
      text.append(stuck.why() == null ? "" : ": " + stuck.why());
    }
    return text.toString();
  }
}
