package io.quorate.check.txn;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges tiny histories word for word as Adya defines levels: it tries every order of the versions
 * of every key, draws the graph of direct dependencies for each, and looks for the cycles that a
 * level forbids. A level is kept if one of the graphs has none. Each value is written once.
 */
final class AdyaSearch {
  private static final Keyword READ = new Keyword("r");

  /** A read that is not of the transaction's own doing. */
  private record Glance(int op, Object key, @Nullable Object seen) {}

  private final History history;
  private final boolean lists;
  private final int size;

  /** For each key who wrote which values, in the order of the transaction. */
  private final Map<Object, Map<Integer, List<Object>>> written = new LinkedHashMap<>();

  private final Set<Integer> committed = new TreeSet<>();
  private final List<Glance> glances = new ArrayList<>();
  private boolean selfish = true;

  /** Whether a list has an element twice, which no order of versions makes. */
  private boolean doubled;

  AdyaSearch(History history, boolean lists) {
    this.history = history;
    this.lists = lists;
    this.size = history.size();
    for (int op = 0; op < size; op++) {
      for (List<?> step : steps(op)) {
        if (!READ.equals(step.getFirst())) {
          written
              .computeIfAbsent(key(step), k -> new LinkedHashMap<>())
              .computeIfAbsent(op, o -> new ArrayList<>())
              .add(Objects.requireNonNull(step.get(2)));
        }
      }
    }
    for (int op = 0; op < size; op++) {
      if (outcome(op) == Outcome.OK) {
        committed.add(op);
        look(op);
      }
    }
    glances.forEach(glance -> values(glance.seen()).forEach(v -> crashed(glance.key(), v)));
  }

  /** Whether a level is kept. */
  boolean keeps(Level level) {
    if (doubled || (level != Level.READ_UNCOMMITTED && !readsWell())) {
      return false;
    }
    if (lists && level == Level.READ_UNCOMMITTED) {
      return isAcyclic(writesInTurn());
    }
    boolean plain = level == Level.READ_UNCOMMITTED || level == Level.READ_COMMITTED;
    return (plain || selfish)
        && anyOrder(level, new ArrayList<>(written.keySet()), new HashMap<>());
  }

  /**
   * Who appended before whom: the one order of versions that lists can have, even where
   * transactions write in between each other. Keys whose lists contradict each other say nothing.
   */
  private boolean[][] writesInTurn() {
    boolean[][] before = new boolean[size][size];
    for (Object key : written.keySet()) {
      List<Object> longest = longest(key);
      for (int i = 0; i < longest.size(); i++) {
        int earlier = writer(key, longest.get(i));
        for (int later : committed.contains(earlier) ? committed : Set.<Integer>of()) {
          List<Object> rest = new ArrayList<>(written(key, later));
          rest.removeAll(longest.subList(0, i));
          before[earlier][later] |= earlier != later && !rest.isEmpty();
        }
      }
    }
    return before;
  }

  /**
   * The longest list that was read of others, for what its reader appended itself may stand behind
   * theirs in the end; empty if another, or a writer's own order, contradicts it.
   */
  private List<Object> longest(Object key) {
    List<List<Object>> seen =
        glances.stream()
            .filter(glance -> glance.key().equals(key))
            .map(glance -> values(glance.seen()))
            .toList();
    List<Object> longest = seen.stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    boolean agree = seen.stream().allMatch(list -> longest.subList(0, list.size()).equals(list));
    for (int op : committed) {
      List<Object> mine = new ArrayList<>(longest);
      mine.retainAll(written(key, op));
      agree &= written(key, op).subList(0, mine.size()).equals(mine);
    }
    return agree ? longest : List.of();
  }

  private void crashed(Object key, Object value) {
    int writer = writer(key, value);
    if (writer >= 0 && outcome(writer) == Outcome.INFO) {
      committed.add(writer);
    }
  }

  /** Notes what a transaction saw of others, and whether it saw what it did itself. */
  private void look(int op) {
    Map<Object, @Nullable Object> known = new HashMap<>();
    Map<Object, List<Object>> appended = new HashMap<>();
    for (List<?> step : steps(op)) {
      Object key = key(step);
      Object value = step.get(2);
      if (!READ.equals(step.getFirst())) {
        List<Object> mine = appended.computeIfAbsent(key, k -> new ArrayList<>());
        mine.add(Objects.requireNonNull(value));
        known.computeIfPresent(key, (k, v) -> lists ? SerialSearch.longer(v, value) : value);
        if (!lists) {
          known.put(key, value);
        }
        continue;
      }
      Object seen = lists ? values(value) : value;
      doubled |= Set.copyOf(values(seen)).size() < values(seen).size();
      if (known.containsKey(key)) {
        if (!Objects.equals(known.get(key), seen)) {
          selfish = false;
          glances.add(
              new Glance(
                  op,
                  key,
                  lists
                      ? withoutSuffix(values(seen), appended.getOrDefault(key, List.of()))
                      : seen));
        }
      } else {
        List<Object> mine = lists ? appended.getOrDefault(key, List.of()) : List.of();
        List<Object> all = values(seen);
        int before = all.size() - mine.size();
        if (before >= 0 && all.subList(before, all.size()).equals(mine)) {
          glances.add(new Glance(op, key, lists ? all.subList(0, before) : seen));
        } else {
          selfish = false;
          glances.add(new Glance(op, key, seen));
        }
      }
      known.put(key, seen);
    }
  }

  /** Whether nobody saw what was aborted, unfinished, of nobody, or yet to come. */
  private boolean readsWell() {
    for (Glance glance : glances) {
      List<Object> seen = values(glance.seen());
      for (int i = 0; i < seen.size(); i++) {
        int writer = writer(glance.key(), seen.get(i));
        if (writer < 0 || outcome(writer) == Outcome.FAIL) {
          return false;
        }
        List<Object> all = written(glance.key(), writer);
        boolean last = i == seen.size() - 1;
        boolean own = writer == glance.op();
        if (own
            ? selfish || (last && isLater(glance, seen.get(i)))
            : last && !isLast(all, seen.get(i))) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean isLast(List<Object> all, Object value) {
    return all.getLast().equals(value);
  }

  /** Whether a transaction wrote this value behind the read. */
  private boolean isLater(Glance glance, Object value) {
    boolean written = false;
    for (List<?> step : steps(glance.op())) {
      boolean reads = READ.equals(step.getFirst());
      boolean same = key(step).equals(glance.key());
      if (same && !reads && value.equals(step.get(2))) {
        written = true;
      }
      Object seen = lists ? values(step.get(2)) : step.get(2);
      if (same && reads && Objects.equals(seen, glance.seen())) {
        return !written;
      }
    }
    return false;
  }

  private boolean anyOrder(Level level, List<Object> keys, Map<Object, List<Integer>> orders) {
    if (orders.size() == keys.size()) {
      return isAllowed(level, orders);
    }
    Object key = keys.get(orders.size());
    List<Integer> writers =
        new ArrayList<>(written.getOrDefault(key, Map.of()).keySet().stream().toList());
    writers.retainAll(committed);
    return permute(level, keys, orders, key, writers, 0);
  }

  private boolean permute(
      Level level,
      List<Object> keys,
      Map<Object, List<Integer>> orders,
      Object key,
      List<Integer> writers,
      int from) {
    if (from == writers.size()) {
      if (!agrees(key, writers)) {
        return false;
      }
      Map<Object, List<Integer>> more = new LinkedHashMap<>(orders);
      more.put(key, List.copyOf(writers));
      return anyOrder(level, keys, more);
    }
    for (int i = from; i < writers.size(); i++) {
      java.util.Collections.swap(writers, from, i);
      boolean found = permute(level, keys, orders, key, writers, from + 1);
      java.util.Collections.swap(writers, from, i);
      if (found) {
        return true;
      }
    }
    return false;
  }

  /** Whether all lists that were read are beginnings of what this order makes. */
  private boolean agrees(Object key, List<Integer> order) {
    if (!lists) {
      return true;
    }
    List<Object> whole = new ArrayList<>();
    order.forEach(op -> whole.addAll(written(key, op)));
    for (Glance glance : glances) {
      List<Object> seen = values(glance.seen());
      if (glance.key().equals(key)
          && (seen.size() > whole.size() || !whole.subList(0, seen.size()).equals(seen))) {
        return false;
      }
    }
    return true;
  }

  private boolean isAllowed(Level level, Map<Object, List<Integer>> orders) {
    boolean[][] depends = new boolean[size][size];
    boolean[][] anti = new boolean[size][size];
    orders.forEach((key, order) -> {
      for (int i = 0; i < order.size(); i++) {
        for (int j = i + 1; j < order.size(); j++) {
          depends[order.get(i)][order.get(j)] = true;
        }
      }
    });
    if (level != Level.READ_UNCOMMITTED) {
      glances.forEach(glance -> see(glance, orders, depends, anti));
    }
    follow(level, depends);
    return switch (level) {
      case READ_UNCOMMITTED, READ_COMMITTED -> isAcyclic(depends);
      case SNAPSHOT_ISOLATION, STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_SNAPSHOT_ISOLATION ->
          isAcyclic(withOneAnti(depends, anti));
      case REPEATABLE_READ, SERIALIZABLE, STRONG_SESSION_SERIALIZABLE, STRICT_SERIALIZABLE ->
          isAcyclic(either(depends, anti));
    };
  }

  private void see(
      Glance glance, Map<Object, List<Integer>> orders, boolean[][] depends, boolean[][] anti) {
    List<Integer> order = orders.getOrDefault(glance.key(), List.of());
    List<Object> seen = values(glance.seen());
    int writer = seen.isEmpty() ? -1 : writer(glance.key(), seen.getLast());
    if (writer >= 0 && writer != glance.op()) {
      depends[writer][glance.op()] = true;
    }
    for (int later : order.subList(order.indexOf(writer) + 1, order.size())) {
      anti[glance.op()][later] |= later != glance.op();
    }
  }

  private void follow(Level level, boolean[][] depends) {
    for (int a : committed) {
      for (int b : committed) {
        boolean before = history.returnedAt(a) < history.invokedAt(b);
        depends[a][b] |=
            switch (level) {
              case STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_SESSION_SERIALIZABLE ->
                  before && history.processOf(a) == history.processOf(b);
              case STRONG_SNAPSHOT_ISOLATION, STRICT_SERIALIZABLE -> before;
              case READ_UNCOMMITTED,
                  READ_COMMITTED,
                  SNAPSHOT_ISOLATION,
                  REPEATABLE_READ,
                  SERIALIZABLE ->
                  false;
            };
      }
    }
  }

  /** Each dependency, alone or with one anti-dependency behind it. */
  private static boolean[][] withOneAnti(boolean[][] depends, boolean[][] anti) {
    int size = depends.length;
    boolean[][] both = new boolean[size][size];
    for (int a = 0; a < size; a++) {
      for (int b = 0; b < size; b++) {
        both[a][b] |= depends[a][b];
        for (int c = 0; c < size; c++) {
          both[a][c] |= depends[a][b] && anti[b][c];
        }
      }
    }
    return both;
  }

  private static boolean[][] either(boolean[][] depends, boolean[][] anti) {
    boolean[][] both = new boolean[depends.length][depends.length];
    for (int a = 0; a < depends.length; a++) {
      for (int b = 0; b < depends.length; b++) {
        both[a][b] = depends[a][b] || anti[a][b];
      }
    }
    return both;
  }

  private static boolean isAcyclic(boolean[][] graph) {
    int size = graph.length;
    boolean[][] far = either(graph, graph);
    for (int via = 0; via < size; via++) {
      for (int a = 0; a < size; a++) {
        for (int b = 0; b < size; b++) {
          far[a][b] |= far[a][via] && far[via][b];
        }
      }
    }
    for (int a = 0; a < size; a++) {
      if (far[a][a]) {
        return false;
      }
    }
    return true;
  }

  private List<Object> written(Object key, int op) {
    return written.getOrDefault(key, Map.of()).getOrDefault(op, List.of());
  }

  private int writer(Object key, Object value) {
    for (int op : written.getOrDefault(key, Map.of()).keySet()) {
      if (written(key, op).contains(value)) {
        return op;
      }
    }
    return -1;
  }

  private Outcome outcome(int op) {
    return history.calls().get(history.callOf(op)).outcome();
  }

  private List<List<?>> steps(int op) {
    Call call = history.calls().get(history.callOf(op));
    Object value = call.outcome() == Outcome.OK ? call.output() : call.input();
    List<List<?>> steps = new ArrayList<>();
    for (Object step : (List<?>) Objects.requireNonNull(value)) {
      steps.add((List<?>) Objects.requireNonNull(step));
    }
    return steps;
  }

  private static Object key(List<?> step) {
    return Objects.requireNonNull(step.get(1));
  }

  /** The elements of a list, or a register's value as one; nil is none. */
  private static List<Object> values(@Nullable Object seen) {
    if (seen instanceof List<?> list) {
      return new ArrayList<>(list);
    }
    return seen == null ? List.of() : List.of(seen);
  }

  private static List<Object> withoutSuffix(List<Object> all, List<Object> suffix) {
    int size = all.size() - suffix.size();
    return size >= 0 && all.subList(size, all.size()).equals(suffix) ? all.subList(0, size) : all;
  }
}
