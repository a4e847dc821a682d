package io.quorate.check.monitor;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.engine.Partitions;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.model.Kind;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Move;
import io.quorate.check.model.Role;
import io.quorate.check.search.Search;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Effort;
import io.quorate.check.verdict.Order;
import io.quorate.check.verdict.Verdict;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the monitor for the model's {@link Kind}, and searches the partitions left undecided. */
public final class Monitors<S> {
  private final History history;
  private final Model<S> model;
  private final Monitor monitor;
  private final MoveTable moves;
  private final BudgetMeter meter;
  private final int[][] operations;

  /** The linearization of each partition; null if undecided. */
  private final @Nullable Order[] orders;

  private int decided;

  private Monitors(
      History history, Model<S> model, Monitor monitor, MoveTable moves, BudgetMeter meter) {
    this.history = history;
    this.model = model;
    this.monitor = monitor;
    this.moves = moves;
    this.meter = meter;
    this.operations = moves.partitions.operations();
    this.orders = new Order[operations.length];
  }

  /** Returns null if the model is unsupported or no partition can be decided. */
  public static <S> @Nullable Verdict check(History history, Model<S> model, Budget budget) {
    Monitor monitor = monitor(model.kind());
    if (monitor == null || history.size() == 0) {
      return null;
    }
    BudgetMeter meter = new BudgetMeter(budget);
    long beganNs = budget.clockNs().getAsLong();
    try {
      meter.poll();
      if (model.kind() instanceof Kind.Set && ByElement.applies(history, model)) {
        return Search.check(history, new ByElement<>(model), budget.since(beganNs));
      }
      Partitions partitions = new Partitions(history, model);
      if (model.kind() != Kind.Container.BAG && !mayHaveUniqueValues(history, model, partitions)) {
        return null;
      }
      MoveTable moves = new MoveTable(history, model, partitions);
      meter.require(Slice.BYTES_PER_OPERATION * history.size());
      Monitors<S> monitors = new Monitors<>(history, model, monitor, moves, meter);
      Verdict verdict = monitors.judge();
      return verdict != null ? verdict : monitors.searchTheRest(budget.since(beganNs));
    } catch (BudgetMeter.Exhausted ended) {
      return new Verdict.Unknown(ended.why(), null, new Effort(0, 0, 0, 0, 0));
    } catch (ModelMismatch _) {
      return null;
    }
  }

  private static @Nullable Monitor monitor(@Nullable Kind kind) {
    return switch (kind) {
      case null -> null;
      case Kind.Register register -> new RegisterMonitor();
      case Kind.Set _, Kind.Log _ -> new GrowOnlyMonitor();
      case Kind.Container container ->
          switch (container) {
            case QUEUE -> new ContainerMonitor(new QueueLinearizer());
            case STACK -> new ContainerMonitor(new StackLinearizer());
            case PRIORITY_QUEUE -> new ContainerMonitor(new PriorityLinearizer());
            case BAG -> new BagMonitor();
          };
    };
  }

  /** Returns null if undecided partitions remain. */
  private @Nullable Verdict judge() {
    Object initial = model.kind() instanceof Kind.Register register ? register.initial() : null;
    for (int part = 0; part < operations.length; part++) {
      meter.poll();
      int[] ids = operations[part];
      MoveTable.Part own = moves.new Part(history, ids, initial);
      Slice slice = new Slice(ids, own, new Places(history, ids), meter);
      switch (monitor.judge(slice)) {
        case MonitorResult.Ordered found -> {
          orders[part] = new Order(history, slice.ids(found.operations()));
          decided++;
        }
        case MonitorResult.Impossible none -> {
          Object name = moves.partitions.name(part);
          DeadEnd end = new Counterexample<>(history, model, name, monitor, slice).deadEnd(none);
          if (end != null) {
            decided++;
            return new Verdict.Invalid(end, effort(0, 0));
          }
        }
        case MonitorResult.Undecided unknown -> {}
      }
    }
    return decided < operations.length ? null : new Verdict.Valid(List.of(orders), effort(0, 0));
  }

  /** Searches the undecided partitions; returns null if the monitor decided none. */
  private @Nullable Verdict searchTheRest(Budget budget) {
    if (decided == 0) {
      return null;
    }
    Set<@Nullable Object> left = new HashSet<>();
    for (int part = 0; part < operations.length; part++) {
      if (orders[part] == null) {
        left.add(moves.partitions.name(part));
      }
    }
    Verdict verdict = Search.check(history, new PartitionFilter<>(model, left), budget);
    Effort search = verdict.effort();
    Effort both = effort(search.decided(), search.configurations());
    return switch (verdict) {
      case Verdict.Valid valid -> {
        Iterator<Order> searched = valid.orders().iterator();
        Arrays.setAll(orders, part -> orders[part] == null ? searched.next() : orders[part]);
        yield new Verdict.Valid(List.of(orders), both);
      }
      case Verdict.Invalid invalid -> new Verdict.Invalid(invalid.deadEnd(), both);
      case Verdict.Unknown unknown -> new Verdict.Unknown(unknown.why(), unknown.furthest(), both);
    };
  }

  private Effort effort(int decidedBySearch, long configurations) {
    int considered = Arrays.stream(operations).mapToInt(part -> part.length).sum();
    return new Effort(
        considered,
        history.size() - considered,
        operations.length,
        decided + decidedBySearch,
        configurations);
  }

  /**
   * A cheap test that rules out most unsuitable histories: some partition must not repeat any call
   * that writes a value.
   */
  private static boolean mayHaveUniqueValues(
      History history, Model<?> model, Partitions partitions) {
    int[] uses = uses(history);
    BitSet repeating = new BitSet();
    for (int call = 0; call < uses.length; call++) {
      int part = partitions.partOfCall(call);
      boolean isOpen = uses[call] > 1 && part != Partitions.LEFT_OUT && !repeating.get(part);
      if (isOpen && writes(model, history.calls().get(call))) {
        repeating.set(part);
      }
    }
    return repeating.isEmpty() || repeating.cardinality() < partitions.count();
  }

  private static int[] uses(History history) {
    int[] uses = new int[history.calls().size()];
    for (int op = 0; op < history.size(); op++) {
      uses[history.callOf(op)]++;
    }
    return uses;
  }

  private static boolean writes(Model<?> model, Call call) {
    Role role = model.role(call);
    return switch (role == Role.UPDATE || role == Role.OVERWRITE ? model.move(call) : null) {
      case Move.Write _, Move.Cas _, Move.Put _, Move.Add _, Move.Append _ -> true;
      case null, default -> false;
    };
  }
}
