package io.quorate.check.txn;

import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import java.util.Collection;
import java.util.LinkedHashSet;

/** Describes transactions and their dependencies. */
record Descriptions(TxnTable txns) {
  private static final int CALL_CHARS_MAX = 240;

  String list(Collection<Integer> operations) {
    return list(txns.history, operations);
  }

  static String list(History history, Collection<Integer> operations) {
    StringBuilder text = new StringBuilder();
    for (int id : new LinkedHashSet<>(operations)) {
      Operation operation = history.operation(id);
      boolean open = operation.returnedAt() == History.NEVER;
      text.append(
          String.format(
              "%n  T%s: process %s, events %s..%s  %s",
              id,
              operation.process(),
              operation.invokedAt(),
              open ? "" : String.valueOf(operation.returnedAt()),
              shortened(operation.call().toString())));
    }
    return text.toString().replace(System.lineSeparator(), "\n");
  }

  String account(Cycle.Hop hop) {
    int from = hop.from();
    int to = hop.to();
    History history = txns.history;
    return switch (hop.dependency()) {
      case WW -> written(hop);
      case WR ->
          String.format(
              "T%s read %s of key %s, which T%s %s",
              to, txns.value(hop.before()), key(hop.before()), from, wrote());
      case RW -> overwritten(hop);
      case PROCESS ->
          String.format("process %s ran T%s before T%s", history.processOf(from), from, to);
      case REALTIME ->
          String.format(
              "T%s returned at event %s, before T%s was invoked at event %s",
              from, history.returnedAt(from), to, history.invokedAt(to));
    };
  }

  String kept(int session) {
    return switch (session) {
      case Edges.PROCESS -> " that respects process order";
      case Edges.REALTIME -> " that respects real-time order";
      default -> "";
    };
  }

  private String written(Cycle.Hop hop) {
    return String.format(
        "T%s %s %s %s key %s before T%s %s %s",
        hop.from(),
        wrote(),
        txns.value(hop.before()),
        lists() ? "to" : "as",
        key(hop.after()),
        hop.to(),
        wrote(),
        txns.value(hop.after()));
  }

  private String overwritten(Cycle.Hop hop) {
    String key = key(hop.after());
    String what =
        lists()
            ? String.format("T%s read key %s without %s", hop.from(), key, txns.value(hop.after()))
            : String.format(
                "T%s read %s of key %s before %s",
                hop.from(),
                txns.value(txns.keyOf(hop.after()), hop.before()),
                key,
                txns.value(hop.after()));
    return String.format("%s, which T%s %s", what, hop.to(), wrote());
  }

  private String wrote() {
    return lists() ? "appended" : "wrote";
  }

  private boolean lists() {
    return txns.workload == Workload.LIST_APPEND;
  }

  private String key(int version) {
    return txns.key(txns.keyOf(version));
  }

  private static String shortened(String call) {
    return call.length() <= CALL_CHARS_MAX ? call : call.substring(0, CALL_CHARS_MAX) + " ...";
  }
}
