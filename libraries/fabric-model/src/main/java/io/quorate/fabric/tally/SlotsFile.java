package io.quorate.fabric.tally;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Udp;
import io.quorate.paxos.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A run's {@code slots.txt}: one {@code GROUP SLOT VALUE} line per delivered value, in slot order
 * within each group. A UDP packet is shown as source, destination port and payload, because other
 * fields, such as the IP identification, vary between runs. Not thread-safe. Write failures throw
 * {@link UncheckedIOException}.
 */
public final class SlotsFile implements SlotLog, AutoCloseable {

  public static final String NAME = "slots.txt";

  private static final Pattern LINE = Pattern.compile("(\\d+) (\\d{1,18}) ?(.*)");

  private final Writer out;

  private SlotsFile(Writer out) {
    this.out = out;
  }

  /** Creates the file, which must not exist. */
  public static SlotsFile create(Path file) {
    return UncheckedIo.get(
        () -> new SlotsFile(Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW)));
  }

  @Override
  public void delivered(int group, long slot, Value value) {
    try {
      out.append(Integer.toString(group)).append(' ').append(Long.toString(slot)).append(' ');
      out.append(describe(value)).append('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String describe(Value value) {
    byte[] bytes = value.bytes();
    if (value.isNoop() || value.isChange()) {
      return value.toString();
    }
    int udp = Ipv4.isValid(bytes, 0) ? Udp.at(bytes, 0) : -1;
    return udp < 0
        ? printable(bytes, 0, bytes.length)
        : Ipv4Address.format(Ipv4.source(bytes, 0))
            + ':'
            + Udp.sourcePort(bytes, udp)
            + " to "
            + Udp.destinationPort(bytes, udp)
            + ' '
            + printable(bytes, udp + Udp.BYTES, Ipv4.end(bytes, 0));
  }

  private static String printable(byte[] bytes, int from, int to) {
    StringBuilder text = new StringBuilder();
    for (int at = from; at < to; at++) {
      // Escape a trailing space, which an editor might strip.
      boolean last = at == to - 1 && bytes[at] == ' ';
      if (last || bytes[at] < ' ' || bytes[at] > '~' || bytes[at] == '\\') {
        text.append(String.format(Locale.ROOT, "\\x%02x", bytes[at]));
      } else {
        text.append((char) bytes[at]);
      }
    }
    return text.toString();
  }

  @Override
  public void close() {
    UncheckedIo.run(out::close);
  }

  record Line(String group, long slot, String value) {}

  /**
   * Reads a run's file.
   *
   * @throws BadFile if it is missing or malformed
   */
  static List<Line> read(Path run) {
    String mend = "give the directory of a finished run that was not made with --no-record";
    List<Line> lines = new ArrayList<>();
    for (RunLine each : RunLine.read(run.resolve(NAME), mend)) {
      Matcher parts = LINE.matcher(each.text());
      if (parts.matches()) {
        lines.add(new Line(parts.group(1), Long.parseLong(parts.group(2)), parts.group(3)));
      } else if (!each.text().startsWith("#")) {
        throw each.bad("expected GROUP SLOT VALUE", "give an unmodified run directory");
      }
    }
    return lines;
  }
}
