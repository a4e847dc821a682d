package io.quorate.fabric.client;

import io.quorate.fabric.server.KeyValueService;
import io.quorate.fabric.server.MemcachedFrame;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests as memcached text commands, one per datagram. Reads use {@code gets}, so that a
 * later compare-and-set can pass the version of the value it expects. If that version is unknown,
 * it passes {@value #NEVER}, which never matches.
 */
final class MemcachedChannel implements RequestChannel, DatagramHandler {

  private static final String NEVER = "18446744073709551615";
  private static final int ID_MASK = 0xffff;

  /** The result of the last read of a key. */
  private record Seen(String value, String version) {}

  private final ClientHost host;
  private final int port;
  private final ClientProcesses.ServiceAddress service;
  private final Map<String, Seen> seen = new LinkedHashMap<>();
  private int latest;
  private String[] latestCommand = {};
  private @Nullable Receiver receiver;

  MemcachedChannel(ClientHost host, int port, ClientProcesses.ServiceAddress service) {
    this.host = host;
    this.port = port;
    this.service = service;
  }

  @Override
  public void open(Receiver newReceiver) {
    receiver = newReceiver;
    host.listen(port, this);
  }

  @Override
  public void send(int requestId, String command) {
    latest = requestId;
    latestCommand = command.split(" ", -1);
    byte[] datagram = new MemcachedFrame(requestId & ID_MASK, text(latestCommand)).bytes();
    boolean fits = host.send(port, service.ipv4(), service.port(), datagram);
    assert fits : "a request must fit in a datagram";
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
    return "%s %s 0 0 %d%s\r\n%s\r\n".formatted(command, key, value.length(), version, value);
  }

  private String version(String key, String expected) {
    Seen last = seen.get(key);
    return last != null && last.value().equals(expected) ? last.version() : NEVER;
  }

  @Override
  public void received(int sourceIp, int sourcePort, byte[] payload) {
    Receiver target = receiver;
    if (target == null) {
      return;
    }
    boolean fromService = sourceIp == service.ipv4() && sourcePort == service.port();
    int id = payload.length < 2 ? 0 : (payload[0] & 0xff) << 8 | (payload[1] & 0xff);
    int request = latest - ((latest - id) & ID_MASK);
    if (!fromService || payload.length < 2 || request < 1) {
      target.unmatched();
    } else if (request < latest) {
      target.answered(request, "");
    } else {
      handleReply(target, MemcachedFrame.read(payload));
    }
  }

  /** Handles the reply to the latest request; the frame is null if it spans several datagrams. */
  private void handleReply(Receiver target, @Nullable MemcachedFrame frame) {
    String answer = frame == null ? "" : translate(frame.text());
    if (answer.isEmpty()) {
      target.lost(latest, frame == null ? "answer in several datagrams" : frame.text().strip());
    } else {
      target.answered(latest, answer);
    }
  }

  /**
   * Translates a reply into the protocol of {@link KeyValueService}. Returns an empty string if the
   * outcome is unknown, as after {@code SERVER_ERROR}.
   */
  private String translate(String text) {
    String[] lines = text.split("\r\n", -1);
    return switch (lines[0]) {
      case "STORED", "DELETED" -> "ok";
      case "END", "NOT_FOUND" -> "nil";
      case "NOT_STORED", "EXISTS" -> "fail";
      default -> lines[0].startsWith("VALUE ") && lines.length >= 3 ? read(lines) : "";
    };
  }

  private String read(String[] lines) {
    String[] words = lines[0].split(" ", -1);
    if (words.length != 5
        || !latestCommand[0].equals("get")
        || !words[1].equals(latestCommand[1])) {
      return "";
    }
    seen.put(latestCommand[1], new Seen(lines[1], words[4]));
    return "ok " + lines[1];
  }
}
