package com.example.raft;

/** A mistake that {@link Raft} can be told to make, and where a real implementation made it. */
public enum Mistake {
  OLD_ENTRY_COMMITTED_BY_COUNTING(
      "A leader commits an entry of an earlier term once a majority has it.",
      "logcabin/logcabin/issues/44"),
  VOTE_NOT_SAVED("A vote is kept in memory only.", "stateIs0/lu-raft-kv/issues/33"),
  VOTE_CLEARED_BY_A_LEADER(
      "A follower forgets its vote when it hears from the leader of that term.",
      "camunda/camunda/issues/5356"),
  OLD_VOTE_COUNTED("A candidate counts a vote from an earlier term.", "eatonphil/raft-rs/issues/3"),
  LONGER_LOG_WINS(
      "A voter compares the lengths of logs, and not their last terms.", "sile/noraft/pull/22"),
  PREVIOUS_TERM_NOT_CHECKED(
      "A follower appends without comparing the term of the entry before.",
      "jasonrogena/lightraft/pull/11"),
  LOG_CUT_BY_A_LATE_MESSAGE(
      "A follower drops the entries beyond a message, although none conflicts.",
      "willemt/raft/issues/37"),
  UNCHECKED_ENTRIES_COMMITTED(
      "A follower commits its own entries beyond those that the message has matched.",
      "atomix/copycat/issues/265"),
  WHOLE_LOG_ACKNOWLEDGED(
      "A follower reports the length of its log as matched.", "apache/ratis/pull/1519"),
  ACKNOWLEDGED_BEFORE_SAVED(
      "A follower acknowledges entries before they are on its disk.",
      "camunda/camunda/issues/4160");

  private final String description;
  private final String source;

  Mistake(String description, String source) {
    this.description = description;
    this.source = source;
  }

  /** What is wrong, in one sentence. */
  public String description() {
    return description;
  }

  /** The address of the bug report or its fix. */
  public String source() {
    return "https://github.com/" + source;
  }
}
