package io.quorate.check.report;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.model.Model;
import io.quorate.check.txn.Anomaly;
import io.quorate.check.txn.Judgement;
import io.quorate.check.txn.Step;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import io.quorate.check.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A verdict as plain text and numbers, which can be saved and shown without the model's classes.
 * Operations are named by their ids in the history.
 *
 * @param verdict {@code valid}, {@code invalid} or {@code unknown}
 * @param orders an order for each partition; after a failure, the longest one of the failed
 *     partition
 * @param blocked the operations that cannot come next in that order
 * @param window the first and last event of the {@link FailingStretch}, or empty
 * @param involved the operations that show the failure
 */
public record Findings(
    String verdict,
    String explanation,
    List<Sequence> orders,
    List<Blocked> blocked,
    List<Integer> window,
    List<Integer> involved,
    List<Found> anomalies) {

  /** This many steps before a dead end count as part of the failure. */
  static final int LAST_STEPS = 5;

  /** How an edge's account names its key: a string, a collection or a single word. */
  private static final Pattern KEY =
      Pattern.compile("\\bkey (\"(?:\\\\.|[^\"\\\\])*+\"|\\[[^]]*]|\\{[^}]*}|[^\\s,]+)");

  /**
   * The order of one partition.
   *
   * @param key empty if there is only one partition
   * @param states the model's initial state, then its state after each step; empty without a model,
   *     and an empty text for a state that was left out
   */
  public record Sequence(String key, List<Integer> operations, List<String> states) {}

  /** An operation that the model rejects, or else one that is legal but leads nowhere. */
  public record Blocked(int operation, boolean refused, String why) {}

  /** An anomaly of transactions, with the edges of its cycle if it is one. */
  public record Found(String kind, String account, List<Integer> operations, List<Edge> edges) {}

  /** A dependency; its key is empty if it comes from process order or real time. */
  public record Edge(int from, int to, String kind, String key, String account) {}

  public Findings {
    Objects.requireNonNull(verdict, "verdict");
    Objects.requireNonNull(explanation, "explanation");
    orders = List.copyOf(orders);
    blocked = List.copyOf(blocked);
    window = List.copyOf(window);
    involved = List.copyOf(involved);
    anomalies = List.copyOf(anomalies);
  }

  /** Findings that consist of a verdict and its explanation alone. */
  public static Findings bare(String verdict, String explanation) {
    return new Findings(
        verdict, explanation, List.of(), List.of(), List.of(), List.of(), List.of());
  }

  /** The findings of a linearizability check, with states if the model is given. */
  public static Findings of(
      Verdict verdict, @Nullable FailingStretch stretch, @Nullable Model<?> model) {
    String text = verdict.explanation() + (stretch == null ? "" : "\n" + stretch.explanation());
    ModelStates states = new ModelStates(model);
    return switch (verdict) {
      case Verdict.Valid valid ->
          ordered("valid", text, valid.orders().stream().map(o -> sequence(o, states)).toList());
      case Verdict.Unknown unknown ->
          ordered(
              "unknown",
              text,
              Stream.ofNullable(unknown.furthest()).map(end -> sequence(end, states)).toList());
      case Verdict.Invalid invalid -> failed(text, invalid.deadEnd(), stretch, states);
    };
  }

  /** The findings of a check of transactions, a bank, a counter or a set. */
  public static Findings of(Judgement judgement) {
    return new Findings(
        judgement.ruling().name().toLowerCase(Locale.ROOT),
        judgement.explanation(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        judgement.anomalies().stream().map(Findings::found).toList());
  }

  /** Whether the history has all the operations of the orders and the failure. */
  public boolean fits(History history) {
    return Stream.of(
            involved.stream(),
            blocked.stream().map(Blocked::operation),
            orders.stream().flatMap(each -> each.operations().stream()))
        .flatMap(ids -> ids)
        .allMatch(id -> id >= 0 && id < history.size());
  }

  public boolean isInvalid() {
    return verdict.equals("invalid");
  }

  private static Findings ordered(String verdict, String text, List<Sequence> orders) {
    return new Findings(verdict, text, orders, List.of(), List.of(), List.of(), List.of());
  }

  private static Findings failed(
      String text, DeadEnd end, @Nullable FailingStretch stretch, ModelStates states) {
    int steps = end.prefix().size();
    List<Operation> involved =
        new ArrayList<>(end.prefix().subList(Math.max(0, steps - LAST_STEPS), steps));
    List<Blocked> blocked = new ArrayList<>();
    end.stuck()
        .forEach(each -> {
          involved.add(each.operation());
          String why = Objects.requireNonNullElse(each.why(), "");
          blocked.add(new Blocked(each.operation().id(), each.refused(), Page.label(why)));
        });
    if (stretch != null) {
      involved.addAll(stretch.within());
      involved.addAll(stretch.around());
    }
    return new Findings(
        "invalid",
        text,
        List.of(sequence(end, states)),
        blocked,
        stretch == null ? List.of() : List.of(stretch.firstEvent(), stretch.lastEvent()),
        involved.stream().map(Operation::id).distinct().sorted().toList(),
        List.of());
  }

  private static Sequence sequence(Order order, ModelStates states) {
    Object key = order.isEmpty() ? null : states.partitionOf(order.getFirst().call());
    return new Sequence(name(key), ids(order), states.along(order));
  }

  private static Sequence sequence(DeadEnd end, ModelStates states) {
    return new Sequence(name(end.partition()), ids(end.prefix()), states.upTo(end));
  }

  static String name(@Nullable Object key) {
    return key == null ? "" : Page.label(Edn.print(key));
  }

  private static List<Integer> ids(Order order) {
    return order.stream().map(Operation::id).toList();
  }

  private static Found found(Anomaly anomaly) {
    return new Found(
        anomaly.kind().word(),
        anomaly.account(),
        anomaly.operations(),
        anomaly.cycle().stream().map(Findings::edge).toList());
  }

  private static Edge edge(Step step) {
    Matcher key = KEY.matcher(step.account());
    String name = key.find() ? Page.label(key.group(1)) : "";
    return new Edge(step.from(), step.to(), step.dependency().word(), name, step.account());
  }
}
