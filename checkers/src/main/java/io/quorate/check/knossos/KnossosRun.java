package io.quorate.check.knossos;

import io.quorate.check.history.History;
import io.quorate.check.verdict.Effort;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Verdict;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Runs Knossos on each partition of a history in turn. */
final class KnossosRun {
  private final History history;
  private final List<Query> queries;
  private final int operations;
  private volatile boolean stopped;
  private final AtomicInteger decided = new AtomicInteger();
  private @Nullable String remark;

  KnossosRun(History history, List<Query> queries) {
    this.history = history;
    this.queries = queries;
    this.operations = queries.stream().mapToInt(each -> each.lines().size() / 2).sum();
  }

  /** Must run on a thread of the given group. */
  Opinion execute(Interop knossos, KnossosThreads threads) {
    for (Query query : queries) {
      if (stopped) {
        return unfinished(Exhaustion.CANCELLED);
      }
      Competition.Answer answer = ask(knossos, query, query.lines(), threads);
      switch (answer) {
        case Competition.Answer.Valid _ -> {
          if (query.droppedReads() > 0) {
            note(
                "Knossos finds an order, but cannot express "
                    + query.droppedReads()
                    + " observations, such as a failed cas, which were left out");
          } else {
            decided.incrementAndGet();
          }
        }
        case Competition.Answer.Invalid invalid -> {
          Opinion opinion = invalid(knossos, query, invalid, threads);
          if (opinion != null) {
            return opinion;
          }
        }
        case Competition.Answer.Stopped _ -> {
          return unfinished(Exhaustion.CANCELLED);
        }
        case Competition.Answer.OutOfMemory _ -> {
          return unfinished(Exhaustion.MEMORY);
        }
        case Competition.Answer.Failed failed -> note(failed.why());
      }
    }
    return remark == null
        ? new Opinion(new Verdict.Valid(List.of(), effort()), null)
        : unfinished(Exhaustion.UNSUITED);
  }

  private Competition.Answer ask(
      Interop knossos, Query query, List<KnossosOp> lines, KnossosThreads threads) {
    if (query.completed() == 0) {
      return new Competition.Answer.Valid();
    }
    return new Competition(knossos, query, lines, threads, () -> stopped).ask();
  }

  /** Accepts an invalid result only if it holds whatever the crashed dequeues took. */
  private @Nullable Opinion invalid(
      Interop knossos, Query query, Competition.Answer.Invalid answer, KnossosThreads threads) {
    List<KnossosOp> lines = query.lines();
    Competition.Answer sure = answer;
    if (query.dequeuesLost() > 0) {
      lines = query.relaxed();
      sure = lines.isEmpty() ? answer : ask(knossos, query, lines, threads);
      if (lines.isEmpty() || !(sure instanceof Competition.Answer.Invalid)) {
        note("Knossos cannot tell what " + query.dequeuesLost() + " crashed dequeues took");
        return stopped ? unfinished(Exhaustion.CANCELLED) : null;
      }
    }
    decided.incrementAndGet();
    AnalysisReader findings = new AnalysisReader(history, query, lines);
    return new Opinion(
        new Verdict.Invalid(
            findings.deadEnd(((Competition.Answer.Invalid) sure).analysis()), effort()),
        null);
  }

  private void note(String why) {
    remark = remark == null ? why : remark;
  }

  Opinion failed(Throwable failure) {
    String remark = "Knossos failed: " + failure;
    return new Opinion(new Verdict.Unknown(Exhaustion.UNSUITED, null, effort()), remark);
  }

  void stop() {
    stopped = true;
  }

  Opinion unfinished(Exhaustion why) {
    return new Opinion(
        new Verdict.Unknown(why, null, effort()), why == Exhaustion.UNSUITED ? remark : null);
  }

  private Effort effort() {
    return new Effort(operations, history.size() - operations, queries.size(), decided.get(), 0);
  }
}
