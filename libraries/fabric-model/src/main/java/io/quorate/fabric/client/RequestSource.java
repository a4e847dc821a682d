package io.quorate.fabric.client;

import io.quorate.check.history.HistoryRecorder;
import org.jspecify.annotations.Nullable;

/** Generates one client process's requests and records their results in the history. */
public interface RequestSource {

  /**
   * A request and its representation in the history.
   *
   * @param f the function name in the history
   * @param key the key in the history; null if the service has no keys
   * @param input the argument in the history
   * @param command the text sent to the service
   * @param mayRepeat whether it is safe to retry
   */
  record Request(
      String f, @Nullable Object key, @Nullable Object input, String command, boolean mayRepeat) {}

  Request next();

  /** Makes the request with this command the latest one, instead of generating it. */
  Request listed(String command);

  /**
   * Records the completion of the latest request.
   *
   * @return false if the request failed
   */
  boolean answered(String answer, HistoryRecorder history, int process, long nowNs);
}
