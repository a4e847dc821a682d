package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a fault of particular frames: {@code {link: S1-S2, drop: [S1/3, S2/1]}}. */
final class FramesReader {

  private static final List<String> HARMS =
      Stream.of(FrameHarm.values()).map(FrameHarm::toString).toList();
  private static final List<String> KEYS =
      Stream.concat(Stream.of("link", "by"), HARMS.stream()).toList();
  private static final Pattern FRAME = Pattern.compile("(.+)/([1-9]\\d{0,8})");

  private FramesReader() {}

  static Fault read(FaultNames names, Entry entry) {
    Fields fields = entry.fields("a fault of frames", KEYS);
    String name = names.link(fields);
    List<String> ends = names.ends(name);
    String example = "drop: [" + ends.getFirst() + "/1]";
    String key = fields.exactlyOne(HARMS, example);
    FrameHarm harm = FrameHarm.valueOf(key.toUpperCase(Locale.ROOT));
    Entry listed = fields.need(key, example);
    List<NthFrame> frames =
        listed.oneOrMore("a list of frames").stream().map(each -> frame(each, name, ends)).toList();
    if (frames.isEmpty()) {
      throw listed.bad("the list of frames is empty", "write, for example, " + example);
    }
    Entry by = fields.get("by");
    if (by != null && !harm.takesTime()) {
      throw by.bad("only delay and hold take a time", "remove \"by\"");
    }
    long delayNs = harm.takesTime() ? FaultNames.timeNs(fields.need("by", "by: 2ms")) : 0;
    return new Fault.Frames(name, harm, frames, delayNs);
  }

  private static NthFrame frame(Entry entry, String link, List<String> ends) {
    String text = entry.text("a frame");
    Matcher found = FRAME.matcher(text);
    if (!found.matches() || !ends.contains(found.group(1))) {
      throw entry.bad(
          Entry.quoted(text) + " is not a frame of link " + link,
          "write its sender and its number from 1, like %s/1 or %s/3"
              .formatted(ends.getFirst(), ends.getLast()));
    }
    return new NthFrame(found.group(1), Integer.parseInt(found.group(2)));
  }
}
