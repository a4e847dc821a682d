package io.quorate.fabric.server;

import io.quorate.base.random.SeededRandom;
import io.quorate.base.random.TextDigest;
import io.quorate.fabric.app.UdpService;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Emulates the key-value subset of memcached's text protocol over UDP, with the same reply bytes as
 * memcached 1.6. Each datagram has one command on one key.
 *
 * <pre>
 *   get|gets K                                  VALUE K FLAGS BYTES [VERSION], the data, END
 *   set|add|replace|append|prepend K FLAGS EXPIRY BYTES, the data      STORED | NOT_STORED
 *   cas K FLAGS EXPIRY BYTES VERSION, the data               STORED | EXISTS | NOT_FOUND
 *   delete K                                                     DELETED | NOT_FOUND
 * </pre>
 *
 * <p>Versions come from one counter of successful stores. Items never expire and are never evicted,
 * because that would not be deterministic. A duplicate request is executed again.
 */
public final class MemcachedService implements UdpService {

  private static final int KEY_CHARS_MAX = 250;
  private static final int VALUE_BYTES_MAX = 1 << 20;
  private static final String ERROR = "ERROR\r\n";
  private static final String BAD_FORMAT = "CLIENT_ERROR bad command line format\r\n";
  private static final String BAD_DATA = "CLIENT_ERROR bad data chunk\r\n";

  private record Item(String flags, String data, long version) {}

  private final Map<String, Item> items = new TreeMap<>();
  private long stored;

  @Override
  public byte @Nullable [] answer(byte[] request) {
    MemcachedFrame frame = MemcachedFrame.read(request);
    int end = frame == null ? -1 : frame.text().indexOf('\n');
    if (frame == null || end < 0) {
      return null;
    }
    boolean returned = end > 0 && frame.text().charAt(end - 1) == '\r';
    String line = frame.text().substring(0, returned ? end - 1 : end);
    String[] words = line.split(line.contains("  ") ? " +" : " ", -1); // One blank needs no regex.
    return new MemcachedFrame(frame.id(), answer(words, frame.text().substring(end + 1))).bytes();
  }

  @Override
  public List<byte[]> datagrams(byte[] reply) {
    return Objects.requireNonNull(MemcachedFrame.read(reply)).datagrams();
  }

  private String answer(String[] words, String rest) {
    boolean named = words.length >= 2 && !words[1].isEmpty();
    if (named && words[1].length() > KEY_CHARS_MAX) {
      return BAD_FORMAT;
    }
    return switch (words[0]) {
      case "get", "gets" -> words.length == 2 && named ? get(words[0], words[1]) : ERROR;
      case "delete" -> words.length == 2 && named ? delete(words[1]) : ERROR;
      case "set", "add", "replace", "append", "prepend" ->
          words.length == 5 && named ? store(words, rest) : ERROR;
      case "cas" -> words.length == 6 && named ? store(words, rest) : ERROR;
      default -> ERROR;
    };
  }

  private String get(String command, String key) {
    Item item = items.get(key);
    if (item == null) {
      return "END\r\n";
    }
    String version = command.equals("gets") ? " " + item.version() : "";
    String header = "VALUE " + key + " " + item.flags() + " " + item.data().length() + version;
    return header + "\r\n" + item.data() + "\r\nEND\r\n";
  }

  private String delete(String key) {
    return items.remove(key) == null ? "NOT_FOUND\r\n" : "DELETED\r\n";
  }

  private String store(String[] words, String rest) {
    long flags = number(words[2], 0xffff_ffffL);
    long expiry = number(words[3], Integer.MAX_VALUE);
    long length = number(words[4], VALUE_BYTES_MAX);
    boolean versioned = words[0].equals("cas");
    boolean version = !versioned || isDigits(words[5], 20);
    if (flags < 0 || expiry < 0 || length < 0 || !version) {
      return BAD_FORMAT;
    }
    if (rest.length() != length + 2 || !rest.endsWith("\r\n")) {
      return BAD_DATA;
    }
    String data = rest.substring(0, (int) length);
    Item old = items.get(words[1]);
    String refused = refused(words, old);
    if (refused.isEmpty()) {
      items.put(words[1], changed(words[0], old, Long.toString(flags), data));
      return "STORED\r\n";
    }
    return refused;
  }

  /** The reply that rejects a storage command; empty if the command succeeds. */
  private static String refused(String[] words, @Nullable Item old) {
    boolean may =
        switch (words[0]) {
          case "add" -> old == null;
          case "replace", "append", "prepend" -> old != null;
          default -> true;
        };
    if (!may) {
      return "NOT_STORED\r\n";
    }
    if (words[0].equals("cas")) {
      if (old == null) {
        return "NOT_FOUND\r\n";
      }
      return words[5].equals(Long.toString(old.version())) ? "" : "EXISTS\r\n";
    }
    return "";
  }

  private Item changed(String command, @Nullable Item old, String flags, String data) {
    stored++;
    if (old == null) {
      return new Item(flags, data, stored);
    }
    return switch (command) {
      case "append" -> new Item(old.flags(), old.data() + data, stored);
      case "prepend" -> new Item(old.flags(), data + old.data(), stored);
      default -> new Item(flags, data, stored);
    };
  }

  /** Parses a number; returns -1 if it is invalid or above {@code max}. */
  private static long number(String digits, long max) {
    if (!isDigits(digits, 10)) {
      return -1;
    }
    long number = Long.parseLong(digits);
    return number <= max ? number : -1;
  }

  private static boolean isDigits(String word, int most) {
    for (int i = 0; i < word.length(); i++) {
      if (word.charAt(i) < '0' || word.charAt(i) > '9') {
        return false;
      }
    }
    return !word.isEmpty() && word.length() <= most;
  }

  /** Covers all items and the version counter; takes linear time. */
  @Override
  public long stateDigest() {
    long digest = SeededRandom.mix(stored);
    for (Map.Entry<String, Item> each : items.entrySet()) {
      Item item = each.getValue();
      String line = each.getKey() + " " + item.flags() + " " + item.version() + " " + item.data();
      digest = SeededRandom.mix(digest) + TextDigest.of(line);
    }
    return digest;
  }
}
