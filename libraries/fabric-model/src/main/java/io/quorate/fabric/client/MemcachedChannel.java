package io.quorate.fabric.client;

import io.quorate.fabric.server.KeyValueService;
import io.quorate.fabric.server.MemcachedFrame;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends requests as memcached text commands, one per datagram. Reads use {@code gets}, so that a
 * later compare-and-set can pass the version of the value it expects. If that version is unknown,
 * it passes {@value #NEVER}, which never matches.
 */
final class MemcachedChannel extends NumberedChannel {

  private static final String NEVER = "18446744073709551615";

  /**
   * Matches the reply to {@code gets}, and captures key, length, version and value. The flags field
   * must be 0, because the clients always store 0.
   */
  private static final Pattern ITEM =
      Pattern.compile("VALUE (\\S+) 0 (\\d{1,9}) (\\d{1,20})\r\n(.*)\r\nEND\r\n", Pattern.DOTALL);

  private static final Pattern ERROR = Pattern.compile("(CLIENT_|SERVER_)?ERROR");

  /** The result of the last read of a key. */
  private record Seen(String value, String version) {}

  private final boolean retriesRunOnce;
  private final Map<String, Seen> seen = new LinkedHashMap<>();
  private String[] latestCommand = {};
  private MemcachedFrame.Parts parts = new MemcachedFrame.Parts();

  /** True if datagrams with the latest id may come from several executions of the request. */
  private boolean mayMix;

  /** True once the latest read has its result. The reply to its retry may have a newer one. */
  private boolean hasRead;

  MemcachedChannel(
      ClientHost host, int port, ClientProcesses.ServiceAddress service, boolean retriesRunOnce) {
    super(host, port, service);
    this.retriesRunOnce = retriesRunOnce;
  }

  @Override
  public int sendsMax() {
    return retriesRunOnce ? SENDS_MAX : Integer.MAX_VALUE;
  }

  @Override
  byte[] datagram(int id, String command, boolean isRetry) {
    mayMix = isRetry && !retriesRunOnce;
    if (!isRetry) {
      parts = new MemcachedFrame.Parts();
      hasRead = false;
    }
    latestCommand = command.split(" ", -1);
    return new MemcachedFrame(id, text(latestCommand)).bytes();
  }

  private String text(String[] words) {
    String key = words[1];
    return switch (words[0]) {
      case "get" -> "gets " + key + "\r\n";
      case "put" -> store("set", key, words[2], "");
      case "append" -> store("append", key, words[2], "");
      case "cas" -> store("cas", key, words[3], " " + version(key, words[2]));
      case "del" -> "delete " + key + "\r\n";
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    };
  }

  private static String store(String command, String key, String value, String version) {
    return "%s %s 0 0 %s%s\r\n%s\r\n".formatted(command, key, value.length(), version, value);
  }

  private String version(String key, String expected) {
    Seen last = seen.get(key);
    return last != null && last.value().equals(expected) ? last.version() : NEVER;
  }

  @Override
  void replied(Receiver target, int requestId, byte[] payload) {
    MemcachedFrame frame = MemcachedFrame.read(payload);
    if (frame == null && mayMix) {
      target.lost(requestId, "answer in several datagrams after a retry");
      return;
    }
    String text = frame == null ? parts.add(payload) : frame.text();
    if (text == null) {
      return;
    }
    String answer = translate(text);
    hasRead = true;
    if (answer.isEmpty()) {
      target.lost(requestId, text.strip());
    } else {
      target.answered(requestId, answer);
    }
  }

  /**
   * Translates a reply into the protocol of {@link KeyValueService}. Returns an empty string if the
   * outcome is unknown, as after {@code SERVER_ERROR}.
   */
  private String translate(String text) {
    Matcher item = ITEM.matcher(text);
    if (item.matches() && isAskedFor(item)) {
      if (!hasRead) {
        seen.put(latestCommand[1], new Seen(item.group(4), item.group(3)));
      }
      return "ok " + item.group(4);
    }
    return switch (latestCommand[0] + " " + text) {
      case "put STORED\r\n", "append STORED\r\n", "cas STORED\r\n", "del DELETED\r\n" -> "ok";
      case "get END\r\n", "append NOT_STORED\r\n", "cas NOT_FOUND\r\n", "del NOT_FOUND\r\n" ->
          "nil";
      case "cas EXISTS\r\n" ->
          version(latestCommand[1], latestCommand[2]).equals(NEVER)
              ? KeyValueReplies.EXISTS
              : "fail";
      case "put NOT_STORED\r\n" -> "error not stored";
      default -> ERROR.matcher(text).lookingAt() ? "" : "unexpected " + text;
    };
  }

  private boolean isAskedFor(Matcher item) {
    return latestCommand[0].equals("get")
        && item.group(1).equals(latestCommand[1])
        && Integer.parseInt(item.group(2)) == item.group(4).length();
  }
}
