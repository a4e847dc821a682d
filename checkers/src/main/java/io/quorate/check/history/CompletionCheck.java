package io.quorate.check.history;

import io.quorate.check.guess.ReplyCheck;

/** Rejects completions that do not answer their invocation, although a model would accept them. */
public final class CompletionCheck {
  private CompletionCheck() {}

  /**
   * Rejects a committed transaction that omits what it read, unless there is a rule for {@code
   * txn}. The checkers ignore such reads, so a violation stands, but a valid verdict is incomplete.
   *
   * @throws MalformedHistory with the lines of the first such transaction
   */
  public static void requireReads(History history, Answers answers, String file) {
    ReplyCheck.requireReads(history, answers.rules(), file);
  }
}
