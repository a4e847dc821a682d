package io.quorate.testkit;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the user where their code blocks or loops. The trial does not fail for that, because a
 * breakpoint looks the same.
 */
final class StallWatch implements AutoCloseable {
  static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final int FRAMES_MAX = 12;
  private static final String SIMULATOR =
      "io\\.quorate\\.(fabric|hosts|sim|check|node|paxos|trunk|base)\\..*";
  private static final String LIBRARIES =
      "(java|jdk|sun|org\\.(HdrHistogram|agrona)|tools\\.jackson)\\..*";

  private final Consumer<String> notes;
  private final Thread watcher;
  private volatile boolean hasProgressed;

  /** Takes a look after each interval, and gives at most one note. */
  StallWatch(Duration interval, Consumer<String> notes) {
    this.notes = notes;
    this.watcher = Thread.ofPlatform().daemon().name("trial-watch").start(() -> watch(interval));
  }

  /** Call whenever a run has ended. */
  void progressed() {
    hasProgressed = true;
  }

  private void watch(Duration interval) {
    Map<Thread, List<StackTraceElement>> before = Map.of();
    try {
      while (true) {
        hasProgressed = false;
        Thread.sleep(interval);
        Map<Thread, List<StackTraceElement>> now = hasProgressed ? Map.of() : inUsersCode();
        for (Map.Entry<Thread, List<StackTraceElement>> each : now.entrySet()) {
          if (before.containsKey(each.getKey())) {
            notes.accept(describe(each.getValue()));
            return;
          }
        }
        before = now;
      }
    } catch (InterruptedException _) {
      // The runs have ended.
    }
  }

  /** For each thread on which the simulator has called a user's code, the frames of that call. */
  private static Map<Thread, List<StackTraceElement>> inUsersCode() {
    Map<Thread, List<StackTraceElement>> found = new HashMap<>();
    Thread.getAllStackTraces()
        .forEach((thread, stack) -> {
          List<StackTraceElement> top =
              Stream.of(stack).takeWhile(each -> !each.getClassName().matches(SIMULATOR)).toList();
          if (top.size() < stack.length
              && top.stream().anyMatch(each -> !each.getClassName().matches(LIBRARIES))) {
            found.put(thread, top);
          }
        });
    return found;
  }

  private static String describe(List<StackTraceElement> frames) {
    return "a run is waiting for your code, which must not block, sleep or loop for ever:"
        + frames.stream()
            .skip(Math.max(0, frames.size() - FRAMES_MAX))
            .map(each -> "\n    at " + each)
            .collect(Collectors.joining());
  }

  @Override
  public void close() {
    watcher.interrupt();
  }
}
