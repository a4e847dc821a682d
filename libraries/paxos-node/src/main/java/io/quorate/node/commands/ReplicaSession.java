package io.quorate.node.commands;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Event;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the values that a leader gives to its own replica, and tracks the latest one's answer.
 */
public final class ReplicaSession {

  /** Negative, because read indexes are requested with node ids as sessions. */
  private final long id;

  private long sequence;
  private @Nullable Message answer;

  public ReplicaSession(RandomGenerator random) {
    id = random.nextLong() | Long.MIN_VALUE;
  }

  long id() {
    return id;
  }

  Event propose(byte[] batches) {
    answer = null;
    return new Event.Proposed(Value.of(id, ++sequence, batches));
  }

  public Event propose(Configuration next) {
    answer = null;
    return new Event.Proposed(Value.change(id, ++sequence, ConfigurationFormat.of(next)));
  }

  public void onAnswer(long session, Message message) {
    if (session != id) {
      return;
    }
    if (message instanceof Message.Refusal refusal && refusal.sequence() == sequence) {
      answer = message;
      sequence = Math.max(sequence, refusal.horizon());
    } else if (message instanceof Message.Reply(Value result) && result.sequence() == sequence) {
      answer = message;
    }
  }

  public boolean isAnswered() {
    return answer != null;
  }

  boolean isRefused() {
    return answer instanceof Message.Refusal;
  }
}
