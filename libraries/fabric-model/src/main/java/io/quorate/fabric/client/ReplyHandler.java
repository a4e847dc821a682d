package io.quorate.fabric.client;

import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;

/** Receives the REPLY and REFUSAL messages of one native session. */
public interface ReplyHandler {

  /** Handles a REPLY. The result's sequence number identifies the request. */
  void replied(Value result);

  void refused(Message.Refusal refusal);
}
