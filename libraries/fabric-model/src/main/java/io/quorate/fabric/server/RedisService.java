package io.quorate.fabric.server;

import io.quorate.base.random.SeededRandom;
import io.quorate.base.random.TextDigest;
import io.quorate.fabric.app.UdpService;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Emulates the commands of Redis that the workload {@code redis} sends, with the same replies:
 * {@code GET}, {@code SET}, {@code APPEND} and {@code DEL} of one key, {@code PING}, and {@code
 * EVAL} of {@link #COMPARE_AND_SET}. A request is one whole command.
 */
public final class RedisService implements UdpService {
  /** Sets the key to its second argument if it has the first, and returns 1 if it did. */
  public static final String COMPARE_AND_SET =
      "if redis.call('GET',KEYS[1])~=ARGV[1] then return 0 end"
          + " redis.call('SET',KEYS[1],ARGV[2]) return 1";

  private static final int VALUE_CHARS_MAX = 1 << 27;
  private static final String UNKNOWN = "-ERR unknown command or wrong number of arguments\r\n";

  private final Map<String, String> values = new TreeMap<>();

  @Override
  public byte[] answer(byte[] request) {
    List<String> items = Resp.items(new String(request, StandardCharsets.ISO_8859_1));
    List<String> words =
        items.stream().filter(e -> e.startsWith("$")).map(e -> e.substring(1)).toList();
    boolean isCommand =
        !words.isEmpty()
            && items.size() == words.size() + 1
            && items.getFirst().equals("*" + words.size());
    return (isCommand ? answer(words) : "-ERR Protocol error\r\n")
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  private String answer(List<String> words) {
    return switch (words.getFirst().toUpperCase(Locale.ROOT) + "/" + (words.size() - 1)) {
      case "PING/0" -> "+PONG\r\n";
      case "GET/1" -> get(words.get(1));
      case "SET/2" -> set(words.get(1), words.get(2), "+OK\r\n");
      case "APPEND/2" -> append(words.get(1), words.get(2));
      case "DEL/1" -> values.remove(words.get(1)) == null ? ":0\r\n" : ":1\r\n";
      case "EVAL/5" ->
          words.get(1).equals(COMPARE_AND_SET) && words.get(2).equals("1")
              ? compareAndSet(words.get(3), words.get(4), words.get(5))
              : UNKNOWN;
      default -> UNKNOWN;
    };
  }

  private String get(String key) {
    String value = values.get(key);
    return value == null ? "$-1\r\n" : Resp.string(value);
  }

  private String set(String key, String value, String reply) {
    if (value.length() > VALUE_CHARS_MAX) {
      return "-ERR string exceeds maximum allowed size\r\n";
    }
    values.put(key, value);
    return reply;
  }

  private String append(String key, String more) {
    String value = values.getOrDefault(key, "") + more;
    return set(key, value, ":" + value.length() + "\r\n");
  }

  private String compareAndSet(String key, String old, String value) {
    return old.equals(values.get(key)) ? set(key, value, ":1\r\n") : ":0\r\n";
  }

  /** Covers all keys and values; takes linear time. */
  @Override
  public long stateDigest() {
    long digest = 0;
    for (Map.Entry<String, String> each : values.entrySet()) {
      digest = SeededRandom.mix(digest) + TextDigest.of(each.getKey() + " " + each.getValue());
    }
    return digest;
  }
}
