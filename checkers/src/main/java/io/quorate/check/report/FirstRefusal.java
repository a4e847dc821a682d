package io.quorate.check.report;

import io.quorate.check.history.Call;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first wrong reply in the order in which a system is known to have run its operations.
 * The longest order that a model accepts may pass that reply by, and end at an innocent one.
 */
public final class FirstRefusal {

  /** The states of so many steps before the refusal are described. */
  private static final int LAST_STEPS = 50;

  private FirstRefusal() {}

  /**
   * The findings of an invalid history, with that order and that reply instead of the dead end.
   * They stay as they are unless every answered operation has a position.
   */
  public static <S> Findings in(History history, Model<S> model, Findings checked) {
    List<Integer> placed = new ArrayList<>();
    for (int id = 0; id < history.size(); id++) {
      if (history.hasPositions() && history.positionOf(id) != Event.NO_POSITION) {
        placed.add(id);
      } else if (history.operation(id).call().outcome() == Outcome.OK) {
        return checked;
      }
    }
    placed.sort(Comparator.comparingLong(history::positionOf));
    Map<@Nullable Object, S> states = new LinkedHashMap<>();
    for (int step = 0; step < placed.size(); step++) {
      Call call = history.operation(placed.get(step)).call();
      Object part = model.partition(call);
      S next = model.step(states.computeIfAbsent(part, _ -> model.init()), call);
      if (next == null) {
        List<Integer> before =
            placed.subList(0, step).stream()
                .filter(id -> Objects.equals(model.partition(history.operation(id).call()), part))
                .toList();
        return findings(history, model, before, placed.get(step), checked);
      }
      states.put(part, next);
    }
    return checked;
  }

  private static <S> Findings findings(
      History history, Model<S> model, List<Integer> before, int refused, Findings checked) {
    List<String> texts = new ArrayList<>();
    S state = model.init();
    for (int id : before) {
      boolean isShown = texts.size() >= before.size() - LAST_STEPS;
      texts.add(isShown ? Page.label(model.describe(state)) : "");
      state = Objects.requireNonNull(model.step(state, history.operation(id).call()));
    }
    texts.add(Page.label(model.describe(state)));
    Call call = history.operation(refused).call();
    String why = Objects.requireNonNullElse(model.refusal(state, call), "");
    List<Integer> involved =
        Stream.concat(
                before.stream().skip(Math.max(0, before.size() - Findings.LAST_STEPS)),
                Stream.of(refused))
            .sorted()
            .toList();
    return new Findings(
        checked.verdict(),
        checked.explanation(),
        List.of(new Findings.Sequence(Findings.name(model.partition(call)), before, texts)),
        List.of(new Findings.Blocked(refused, true, Page.label(why))),
        List.of(),
        involved,
        List.of());
  }
}
