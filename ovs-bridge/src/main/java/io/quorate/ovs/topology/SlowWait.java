package io.quorate.ovs.topology;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Tells the user what a command waits for, unless it is closed within a few seconds. */
public final class SlowWait implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofSeconds(5);
  private static final ThreadLocal<@Nullable Consumer<String>> USER =
      new InheritableThreadLocal<>();

  private final CompletableFuture<Boolean> isSlow = new CompletableFuture<>();

  SlowWait(String line, Duration silence) {
    Consumer<String> user = USER.get();
    if (user != null) {
      var _ =
          isSlow
              .completeOnTimeout(true, silence.toMillis(), TimeUnit.MILLISECONDS)
              .thenAccept(slow -> {
                if (slow) {
                  user.accept(line);
                }
              });
    }
  }

  /** {@code what} follows the words "waiting for". */
  public static SlowWait of(String what) {
    return new SlowWait("waiting for " + what, SILENCE);
  }

  static SlowWait because(String reason) {
    return new SlowWait("waiting, because " + reason, SILENCE);
  }

  /** Runs a command, whose slow waits are told to this user. Other code waits in silence. */
  public static int telling(Consumer<String> user, IntSupplier command) {
    Consumer<String> before = USER.get();
    USER.set(user);
    try {
      return command.getAsInt();
    } finally {
      USER.set(before);
    }
  }

  @Override
  public void close() {
    isSlow.complete(false);
  }
}
