package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads a fault of members' messages: {@code {hold: 1, from: S1, to: [S2, S3]}}. */
final class MessagesReader {
  private static final List<String> HARMS = List.of("drop", "hold", "duplicate");
  private static final List<String> KEYS =
      Stream.concat(HARMS.stream(), Stream.of("from", "to", "one-way")).toList();
  private static final String EXAMPLE = "drop: " + Fault.ALL;
  private static final int COUNT_MAX = 1_000_000;

  private MessagesReader() {}

  static Fault read(FaultNames names, Entry entry) {
    Fields fields = entry.fields("a fault of messages", KEYS);
    String harm = fields.exactlyOne(HARMS, EXAMPLE);
    Entry many = fields.need(harm, EXAMPLE);
    int count =
        many.text("a number of messages, or " + Fault.ALL).equals(Fault.ALL)
            ? Fault.Messages.EVERY
            : (int) Units.count(many, "messages", 1, COUNT_MAX);
    List<String> from = members(names, fields.need("from", "from: [S1]"));
    Entry receivers = fields.need("to", "to: [S2, S3]");
    List<String> to = members(names, receivers);
    for (String member : to) {
      if (from.contains(member) && !names.mayRepeat(member)) {
        throw receivers.bad(Entry.quoted(member) + " is on both sides", "remove it from one side");
      }
    }
    Entry oneWay = fields.get("one-way");
    return new Fault.Messages(
        FrameHarm.valueOf(harm.toUpperCase(Locale.ROOT)),
        count,
        new Fault.Partition(from, to, oneWay != null && oneWay.yesOrNo()));
  }

  private static List<String> members(FaultNames names, Entry list) {
    List<String> members =
        list.oneOrMore("a list of members, like [S2, S3]").stream().map(names::memberName).toList();
    if (members.isEmpty()) {
      throw list.bad("the list of members is empty", "name at least one, like [S2, S3]");
    }
    return members;
  }
}
