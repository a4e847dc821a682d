package io.quorate.hosts.site;

import io.quorate.base.text.Printable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * Two datagrams around the first byte in which they differ.
 *
 * @param from the offset of these bytes in their datagrams
 * @param ownLength the length of the whole first datagram
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Difference(int from, int ownLength, int otherLength, byte[] own, byte[] other) {

  private static final int ROW_BYTES = 16;
  private static final int ROWS_MAX = 2;
  static final int BYTES_MAX = 3 * ROW_BYTES;

  public static Difference of(byte[] own, byte[] other) {
    int from = Math.max(0, Arrays.mismatch(own, other) / ROW_BYTES - 1) * ROW_BYTES;
    return new Difference(from, own.length, other.length, part(own, from), part(other, from));
  }

  private static byte[] part(byte[] datagram, int from) {
    return Arrays.copyOfRange(datagram, from, Math.min(datagram.length, from + BYTES_MAX));
  }

  /** {@code others} names those who sent the second datagram. */
  public String text(String others) {
    return "%s where %s answered %s"
        .formatted(quoted(own, ownLength), others, quoted(other, otherLength));
  }

  private String quoted(byte[] bytes, int length) {
    return (from > 0 ? "...'" : "'")
        + Printable.visible(new String(bytes, StandardCharsets.ISO_8859_1))
        + (from + bytes.length < length ? "'..." : "'");
  }

  /** A hex dump of the first rows that differ, with a mark under each differing byte. */
  public List<String> dump(String ownName, String otherName) {
    String row = "%4s  %-" + Math.max(ownName.length(), otherName.length()) + "s  %-47s  %s";
    List<String> lines = new ArrayList<>();
    for (int at = 0; at < BYTES_MAX && lines.size() < 3 * ROWS_MAX; at += ROW_BYTES) {
      byte[] one = row(own, at);
      byte[] two = row(other, at);
      if (!Arrays.equals(one, two)) {
        String offset = String.format(Locale.ROOT, "%04x", from + at);
        lines.add(row.formatted(offset, ownName, hex(one), letters(one)));
        lines.add(row.formatted("", otherName, hex(two), letters(two)));
        lines.add(row.formatted("", "", marks(one, two), "").stripTrailing());
      }
    }
    return lines;
  }

  private static byte[] row(byte[] bytes, int at) {
    return Arrays.copyOfRange(
        bytes, Math.min(at, bytes.length), Math.min(at + ROW_BYTES, bytes.length));
  }

  private static String hex(byte[] row) {
    return HexFormat.ofDelimiter(" ").formatHex(row);
  }

  private static String letters(byte[] row) {
    return "|" + new String(row, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".") + "|";
  }

  private static String marks(byte[] one, byte[] two) {
    StringBuilder marks = new StringBuilder();
    for (int at = 0; at < Math.max(one.length, two.length); at++) {
      marks.append(at < one.length && at < two.length && one[at] == two[at] ? "   " : "^^ ");
    }
    return marks.toString();
  }
}
