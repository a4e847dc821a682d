package io.quorate.fabric.traffic;

import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.OwnService;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects what a protocol's reader finds in a capture. */
final class Transcript {
  private static final int VIOLATIONS_MAX = 10;
  private static final int KEYS_SHOWN_MAX = 5;

  /** The call that a request stands for. */
  record Invocation(String f, @Nullable String key, @Nullable Object input) {
    /** A request that no built-in model describes. */
    static Invocation opaque(String request) {
      return new Invocation(OwnService.REQUEST, null, request);
    }
  }

  private record Entry(
      Invocation call,
      long invokedNs,
      long completedNs,
      Outcome outcome,
      @Nullable Object result) {}

  private record Step(long timeNs, int entry, boolean invokes) {}

  private final List<Entry> entries = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final Set<String> excludedKeys = new LinkedHashSet<>();
  private final Set<String> reasons = new LinkedHashSet<>();
  private final Map<String, Integer> skipped = new LinkedHashMap<>();
  private String unreadable = "";

  void ok(Exchange exchange, Invocation call, @Nullable Object output) {
    add(exchange, call, Outcome.OK, output);
  }

  void ok(Exchange exchange, Invocation call) {
    ok(exchange, call, call.input());
  }

  /** The reply shows what the call's key held, which counts as a read during the exchange. */
  void saw(Exchange exchange, Invocation call, @Nullable String value) {
    ok(exchange, new Invocation("get", call.key(), null), value);
  }

  /**
   * Records in the history that an operation has succeeded, and that its reply shows that the
   * operation's key already existed.
   */
  void found(Exchange exchange, Invocation call) {
    ok(exchange, call, new Tagged(ReplyClaims.EXISTED, true));
  }

  void refused(Exchange exchange, Invocation call, String reply) {
    add(exchange, call, Outcome.FAIL, reply);
  }

  /** The call may take effect at any time after its request, or never. */
  void unknown(Datagram request, Invocation call) {
    entries.add(
        new Entry(call, request.timeNs(), request.timeNs(), Outcome.INFO, "no reply of its own"));
  }

  private void add(Exchange exchange, Invocation call, Outcome outcome, @Nullable Object result) {
    long completedNs = Objects.requireNonNull(exchange.reply()).timeNs();
    entries.add(new Entry(call, exchange.request().timeNs(), completedNs, outcome, result));
  }

  void impossibleReply(String request, String reply) {
    violation(
        "%s was answered with %s, which its protocol does not allow"
            .formatted(Datagram.quoted(request), Datagram.quoted(reply)));
  }

  void differentReplies(String request, String one, String other) {
    violation(
        "service hosts answered %s with both %s and %s"
            .formatted(Datagram.quoted(request), Datagram.quoted(one), Datagram.quoted(other)));
  }

  void violation(String what) {
    if (violations.size() < VIOLATIONS_MAX) {
      violations.add(what);
    }
  }

  /** Counts a reply that is not in the history; {@code kind} completes "replies ...". */
  void skip(String kind) {
    skipped.merge(kind, 1, Integer::sum);
  }

  /** Leaves a key out of the history, because the model lacks something that was done to it. */
  void exclude(String key, String reason) {
    excludedKeys.add(key);
    reasons.add(reason);
  }

  /** Gives up the whole history, because a request may have changed any key. */
  void abandon(String reason) {
    unreadable = unreadable.isEmpty() ? reason : unreadable;
  }

  boolean isAbandoned() {
    return !unreadable.isEmpty();
  }

  /** The result; without a model, the caller has abandoned the history. */
  ObservedTraffic finish(String protocol, @Nullable Model<?> model) {
    entries.removeIf(each -> excludedKeys.contains(each.call.key()));
    long unknown = entries.stream().filter(each -> each.outcome == Outcome.INFO).count();
    List<String> unchecked = new ArrayList<>();
    if (!excludedKeys.isEmpty()) {
      String shown =
          excludedKeys.stream()
              .limit(KEYS_SHOWN_MAX)
              .map(Datagram::quoted)
              .collect(Collectors.joining(", "));
      int more = excludedKeys.size() - KEYS_SHOWN_MAX;
      unchecked.add(
          "keys %s%s: the model has no %s"
              .formatted(
                  shown, more > 0 ? " and " + more + " more" : "", String.join(", ", reasons)));
    }
    if (entries.stream().noneMatch(each -> each.outcome == Outcome.OK)) {
      abandon("no request was seen to succeed");
    }
    skipped.forEach((kind, count) -> unchecked.add("replies %s (%s)".formatted(kind, count)));
    if (!unreadable.isEmpty()) {
      unchecked.add("the history: " + unreadable);
    }
    return new ObservedTraffic(
        protocol, history(), unknown, unreadable.isEmpty() ? model : null, violations, unchecked);
  }

  /** Sockets do not identify processes, so each operation takes the lowest idle process number. */
  private History history() {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      steps.add(new Step(entries.get(i).invokedNs, i, true));
      steps.add(new Step(entries.get(i).completedNs, i, false));
    }
    steps.sort(Comparator.comparingLong(Step::timeNs));
    HistoryRecorder recorder = new HistoryRecorder();
    BitSet busy = new BitSet();
    int[] processes = new int[entries.size()];
    for (Step step : steps) {
      Entry entry = entries.get(step.entry);
      if (step.invokes) {
        processes[step.entry] = busy.nextClearBit(0);
        Invocation call = entry.call;
        recorder.invoke(processes[step.entry], call.f(), call.key(), call.input(), step.timeNs);
      } else {
        switch (entry.outcome) {
          case OK -> recorder.ok(processes[step.entry], entry.result, step.timeNs);
          case FAIL -> recorder.fail(processes[step.entry], entry.result, step.timeNs);
          case INFO -> recorder.info(processes[step.entry], entry.result, step.timeNs);
        }
      }
      busy.set(processes[step.entry], step.invokes);
    }
    return recorder.history();
  }
}
