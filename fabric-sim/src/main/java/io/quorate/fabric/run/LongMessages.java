package io.quorate.fabric.run;

import io.quorate.fabric.switchprogram.MessageParts;
import io.quorate.paxos.message.Message;
import io.quorate.spi.Traceable;
import java.util.LinkedHashMap;
import java.util.Map;

/** Labels a protocol's frames for the timeline. The protocol can describe only whole messages. */
final class LongMessages {
  record Label(String text, long slot) {}

  private final Map<MessageParts.Id, Label> sent = new LinkedHashMap<>();

  /** The first part of a message is about to be sent. */
  void add(Message.Accept first, byte[] message, Traceable protocol) {
    sent.put(MessageParts.Id.of(first), label(message, protocol));
  }

  private static Label label(byte[] message, Traceable protocol) {
    return new Label(protocol.describe(message), protocol.slot(message));
  }

  /** Of a long message's parts, the last has the whole description, and the others its type. */
  Label label(Message.Accept frame, Traceable protocol) {
    Label whole = sent.get(MessageParts.Id.of(frame));
    if (whole == null) {
      return label(frame.value().bytes(), protocol);
    }
    long number = MessageParts.number(frame);
    long count = MessageParts.count(frame);
    String text = number == count ? whole.text() : type(whole.text());
    return new Label(text + " (part " + number + " of " + count + ")", whole.slot());
  }

  private static String type(String description) {
    int end = 0;
    while (end < description.length() && " ,:([{".indexOf(description.charAt(end)) < 0) {
      end++;
    }
    return description.substring(0, end);
  }
}
