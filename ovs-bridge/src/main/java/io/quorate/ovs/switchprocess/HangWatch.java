package io.quorate.ovs.switchprocess;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Ends a process whose loop hangs in a user's protocol or service. */
final class HangWatch {

  /** It counts looks and not time, so a process that a fault has paused does not seem to hang. */
  private static final int LOOKS_MAX = 10;

  private final AtomicLong turns = new AtomicLong();

  /** Call in each turn of the loop. */
  void turned() {
    turns.setRelease(turns.getPlain() + 1);
  }

  /** {@code report} gets the stack of the call, before the process ends. */
  void start(Consumer<Throwable> report) {
    Thread.ofPlatform().daemon().name("hang watch").start(() -> watch(report));
  }

  private void watch(Consumer<Throwable> report) {
    try {
      for (int looks = 0; true; ) {
        long before = turns.get();
        Thread.sleep(Duration.ofSeconds(1));
        looks = turns.get() == before ? looks + 1 : 0;
        if (looks >= LOOKS_MAX) {
          Thread.getAllStackTraces().values().forEach(stack -> endIfOfUser(stack, report));
        }
      }
    } catch (InterruptedException _) {
      // The process is ending.
    }
  }

  /** Only a user's classes have neither a module nor a loader with a name. */
  private static void endIfOfUser(StackTraceElement[] stack, Consumer<Throwable> report) {
    if (Stream.of(stack)
        .anyMatch(at -> at.getModuleName() == null && at.getClassLoaderName() == null)) {
      Throwable hang = new TimeoutException("a call has not returned for " + LOOKS_MAX + " s");
      hang.setStackTrace(stack);
      report.accept(hang);
      Runtime.getRuntime().halt(1);
    }
  }
}
