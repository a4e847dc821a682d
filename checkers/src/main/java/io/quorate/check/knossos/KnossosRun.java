package io.quorate.check.knossos;

import io.quorate.check.history.History;
import io.quorate.check.verdict.DeadEnd;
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
      switch (new Competition(knossos, query, threads, () -> stopped).ask()) {
        case Competition.Answer.Valid _ -> decided.incrementAndGet();
        case Competition.Answer.Invalid invalid -> {
          decided.incrementAndGet();
          DeadEnd end = new AnalysisReader(history, query).deadEnd(invalid.analysis());
          return new Opinion(new Verdict.Invalid(end, effort()), null);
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
