package io.quorate.fabric;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The names of switches, ports and links are any text on one line. That of a host is a word. */
public final class NodeNames {

  /** The longest name of a switch or port. */
  public static final int CHARS_MAX = 100;

  static final Pattern RULE = Pattern.compile("(?!\\s)[^\\p{C}\\p{Zl}\\p{Zp}]+(?<!\\s)");
  static final String ADVICE = "leave out control characters, and spaces at its ends";

  /** Such a name is one word in YAML, in a shell and in a path. */
  static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}_.+@=~^-]*");

  static final String WORD_ADVICE =
      "begin with a letter, a digit or _, and use only those and . - + @ = ~ ^";

  static final int WORD_CHARS_MAX = 32;
  private static final int STEM_CHARS_MAX = 16;

  private NodeNames() {}

  /**
   * What stands for a name in a path or in a host's name: the name itself if it is a short word,
   * and else its first letters and a checksum.
   */
  public static String word(String name) {
    return name.length() <= WORD_CHARS_MAX && WORD.matcher(name).matches() ? name : summed(name);
  }

  /** What stands for a host's name in requests, which the built-in services take only in ASCII. */
  public static String ascii(String host) {
    return host.chars().allMatch(each -> each < 0x80) ? host : summed(host);
  }

  private static String summed(String name) {
    CRC32C crc = new CRC32C();
    crc.update(name.getBytes(UTF_8));
    String stem = name.replaceAll("\\W", "_");
    return String.format(Locale.ROOT, "%." + STEM_CHARS_MAX + "s~%08x", stem, crc.getValue());
  }

  /** Our reader takes every value as text, but other programs would read {@code 0_1} as 1. */
  public static String yaml(String name) {
    return Character.isLetter(name.codePointAt(0)) && WORD.matcher(name).matches()
        ? name
        : '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  public static String yaml(List<String> names) {
    return names.stream().map(NodeNames::yaml).toList().toString();
  }
}
