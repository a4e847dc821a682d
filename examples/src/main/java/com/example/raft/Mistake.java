package com.example.raft;

import io.quorate.spi.Feature;
import java.util.Set;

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
      "camunda/camunda/issues/4160"),
  OLD_SNAPSHOT_INSTALLED(
      "A follower installs a snapshot that is behind what it has executed.",
      "databendlabs/openraft/pull/543",
      Feature.SNAPSHOTS),
  CHUNK_OFFSET_NOT_CHECKED(
      "A follower joins the chunks of a snapshot as they come.",
      "mxsm/rocketmq-rust/pull/4992",
      Feature.SNAPSHOTS),
  LONG_MESSAGE_NOT_SENT_AGAIN(
      "A leader sends a snapshot once, and waits for its acknowledgment for ever.",
      "dgraph-io/dgraph/pull/2707",
      Feature.SNAPSHOTS,
      Feature.LONG_MESSAGES),
  READ_WITHOUT_A_MAJORITY(
      "A leader answers reads without asking whether it still leads.",
      "otoolep/hraftd/issues/22",
      Feature.READS),
  READ_BEFORE_THE_FIRST_COMMIT(
      "A leader answers reads before it has committed an entry of its term.",
      "etcd-io/etcd/issues/7331",
      Feature.READS),
  SEVERAL_VOTERS_CHANGED_AT_ONCE(
      "A leader adds or removes several voters in one step.",
      "tarantool/tarantool/issues/6471",
      Feature.CHANGES),
  VOTERS_OF_A_SNAPSHOT_IGNORED(
      "A follower that installs a snapshot keeps the voters that it knew.",
      "wenweihu86/raft-java/pull/60",
      Feature.SNAPSHOTS,
      Feature.CHANGES);

  private final String description;
  private final String source;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<Feature> features;

  Mistake(String description, String source, Feature... features) {
    this.features = Set.of(features);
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

  /** What a Raft must have to make this mistake. */
  public Set<Feature> features() {
    return features;
  }
}
