package io.quorate.fabric.switchprogram;

import io.quorate.paxos.message.Message;
import io.quorate.spi.Traceable;
import java.util.LinkedHashMap;
import java.util.Map;

/** Labels a protocol's frames for the timeline. The protocol can describe only whole messages. */
public final class LongMessages {
  private final Map<MessageParts.Id, String> sent = new LinkedHashMap<>();

  /** The first part of a message is about to be sent. */
  public void add(int sender, Message.Custom first, String description) {
    sent.put(MessageParts.Id.of(sender, first), description);
  }

  /** Of a long message's parts, the last has the whole description, and the others its type. */
  public String label(int sender, Message.Custom frame, Traceable protocol) {
    long number = MessageParts.number(frame);
    long count = MessageParts.count(frame);
    if (count <= 1) {
      return MessageParts.isAboutRead(frame)
          ? "ANSWER to a read"
          : protocol.describe(frame.value().bytes());
    }
    String whole = sent.getOrDefault(MessageParts.Id.of(sender, frame), "CUSTOM");
    return (number == count ? whole : type(whole)) + " (part " + number + " of " + count + ")";
  }

  private static String type(String description) {
    int end = 0;
    while (end < description.length() && " ,:([{".indexOf(description.charAt(end)) < 0) {
      end++;
    }
    return description.substring(0, end);
  }
}
