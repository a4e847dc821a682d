package io.quorate.paxos.state;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Reply;

/** Sends results and refusals to clients. */
public final class ClientReplies {

  private final Execution execution;
  private final int resultBytesMax;

  public ClientReplies(Limits limits, Execution execution) {
    this.execution = execution;
    this.resultBytesMax = limits.valueBytesMax();
  }

  /** Sends the result of an executed request, if it has one. */
  public void reply(Value request, int trusted, EffectSink out) {
    byte[] result = execution.result(request);
    if (result != null) {
      send(request, result, trusted, out);
    }
  }

  private void send(Value request, byte[] result, int trusted, EffectSink out) {
    if (result.length > resultBytesMax) {
      refuse(request, Reason.TOO_LARGE, trusted, out);
    } else {
      answer(request, new Reply(Value.of(request.session(), request.sequence(), result)), out);
    }
  }

  /** Answers a read as of the slots executed so far. */
  public void read(Value query, int trusted, EffectSink out) {
    send(query, execution.query(query.bytes()), trusted, out);
  }

  /** Refuses a request and names the leader; 0 if none is known. */
  public void refuse(Value request, Reason reason, int trusted, EffectSink out) {
    answer(request, new Refusal(request.session(), request.sequence(), reason, trusted), out);
  }

  /** Refuses a request of an evicted session, and sends the horizon. */
  public void expired(Value request, int trusted, EffectSink out) {
    long session = request.session();
    long horizon = execution.highest(session);
    Refusal refusal = new Refusal(session, request.sequence(), Reason.EXPIRED, trusted, horizon);
    answer(request, refusal, out);
  }

  private static void answer(Value request, Message message, EffectSink out) {
    out.add(new Effect.Answer(request.session(), message));
  }
}
