package io.quorate.control.core;

import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs the reviews of one {@link Upkeep}, one at a time, and keeps their timers. */
final class UpkeepRunner {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Upkeep upkeep;
  private final Function<Function<Edit, List<String>>, CompletableFuture<List<String>>> store;
  private final ControlLoop loop;

  /** When each condition that the last review asked for was first asked for. */
  private Map<String, Long> sinceNs = new TreeMap<>();

  private boolean isDue = true;
  private boolean isRunning;

  /** The store runs a transaction, and gives its result. */
  UpkeepRunner(
      Upkeep upkeep,
      Function<Function<Edit, List<String>>, CompletableFuture<List<String>>> store,
      ControlLoop loop) {
    this.upkeep = upkeep;
    this.store = store;
    this.loop = loop;
  }

  void changed(String key, RecordSet records) {
    isDue = isDue || upkeep.concerns(key, records);
  }

  void runIfDue() {
    if (isDue && !isRunning) {
      isRunning = true;
      loop.await(
          store.apply(this::review),
          lines -> {
            lines.forEach(loop::report);
            isRunning = false;
            runIfDue();
          },
          reason -> {
            loop.report("the upkeep of the records has failed: " + reason);
            loop.after(
                RETRY,
                () -> {
                  isRunning = false;
                  runAgain();
                });
          });
    }
  }

  private void runAgain() {
    isDue = true;
    runIfDue();
  }

  /** A timer may fire early by a clock whose rate has changed. */
  private void wakeAt(long dueNs) {
    long leftNs = dueNs - loop.nowNs();
    if (leftNs > 0) {
      loop.after(Duration.ofNanos(leftNs).plusMillis(1), () -> wakeAt(dueNs));
    } else {
      runAgain();
    }
  }

  private List<String> review(Edit edit) {
    isDue = false;
    Review review = new Review(edit);
    upkeep.review(edit, review);
    sinceNs = review.askedNs;
    return review.lines;
  }

  private final class Review implements Upkeep.Means {
    private final Edit edit;
    private final Map<String, Long> askedNs = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();
    private long ticket;

    Review(Edit edit) {
      this.edit = edit;
    }

    @Override
    public boolean hasLasted(String condition, Duration time) {
      Long beganNs = askedNs.computeIfAbsent(condition, sinceNs::get);
      if (beganNs == null) {
        askedNs.put(condition, loop.nowNs());
        wakeAt(loop.nowNs() + time.toNanos());
      }
      return beganNs != null && loop.nowNs() - beganNs >= time.toNanos();
    }

    @Override
    public long ticket() {
      if (ticket == 0) {
        ticket = Counter.raise(edit, Counter.WAIT, 0);
      }
      return ticket;
    }

    @Override
    public void report(String line) {
      lines.add(line);
    }
  }
}
