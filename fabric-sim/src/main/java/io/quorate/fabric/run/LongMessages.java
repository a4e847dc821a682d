package io.quorate.fabric.run;

import io.quorate.fabric.switchprogram.MessageParts;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps a protocol's long messages for the timeline, because it cannot describe single parts. */
final class LongMessages {
  private final Map<MessageParts.Id, Value> sent = new LinkedHashMap<>();

  /** The first part of a message is about to be sent. */
  void add(Message.Accept first, byte[] message) {
    sent.put(MessageParts.Id.of(first), Value.of(1, 1, message));
  }

  /** The frame with all of its message in place of its part. */
  Message.Accept whole(Message.Accept part) {
    Value all = sent.get(MessageParts.Id.of(part));
    return all == null ? part : new Message.Accept(part.ballot(), part.slot(), all);
  }

  /** What follows a message's description; empty if it has only one frame. */
  static String which(Message.Accept part) {
    long count = MessageParts.count(part);
    return count == 1 ? "" : " (part " + MessageParts.number(part) + " of " + count + ")";
  }
}
