package io.quorate.fabric.traffic;

import io.quorate.check.history.Tagged;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.fabric.server.KeyValueService;
import io.quorate.fabric.traffic.Transcript.Invocation;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the protocol of {@link io.quorate.fabric.server.KeyValueService}. Client name and request
 * id identify an operation, whichever sockets carry its retries and replies.
 */
final class KeyValueTraffic {
  private static final Pattern LINE =
      Pattern.compile("([^ ]+) 0{0,17}([1-9][0-9]{0,17}) (.*)", Pattern.DOTALL);
  private static final String STALE = "error stale request";

  private record Line(String client, String id, String body) {
    static @Nullable Line of(Datagram datagram) {
      // Like the service, which replaces malformed UTF-8 in the name that it repeats.
      Matcher line = LINE.matcher(new String(datagram.bytes(), StandardCharsets.UTF_8));
      return line.matches() ? new Line(line.group(1), line.group(2), line.group(3)) : null;
    }

    String name() {
      return client + " " + id;
    }
  }

  /** A client's request id, with the first request and the first reply that carried it. */
  private static final class Numbered {
    private final Datagram request;
    private final Line line;
    private @Nullable Datagram reply;
    private String answer = "";

    /** Datagrams sent minus replies received; one server never makes it negative. */
    private int unanswered = 1;

    /** The id was also used for another command. */
    private boolean reused;

    Numbered(Datagram request, Line line) {
      this.request = request;
      this.line = line;
    }
  }

  private final Transcript transcript = new Transcript();
  private final Map<String, Numbered> requests = new LinkedHashMap<>();
  private final Set<String> clients = new LinkedHashSet<>();

  /** Sockets that sent something else, and so may be answered with something else. */
  private final Set<String> strangers = new LinkedHashSet<>();

  private boolean foreign;

  KeyValueTraffic(List<Datagram> datagrams) {
    for (Datagram each : datagrams) {
      Line line = Line.of(each);
      if (each.request()) {
        request(each, line);
      } else {
        reply(each, line);
      }
    }
  }

  /** True if clients sent commands of this protocol, and the service accepted no others. */
  boolean isRecognised() {
    return !foreign && requests.values().stream().anyMatch(each -> call(each.line) != null);
  }

  ObservedTraffic read() {
    requests.values().forEach(this::record);
    return transcript.finish("kv", Models.keyValue(null, Reading.DEFAULT));
  }

  private void request(Datagram datagram, @Nullable Line line) {
    if (line == null) {
      strangers.add(datagram.socket());
      return;
    }
    clients.add(line.client());
    Numbered first = requests.putIfAbsent(line.name(), new Numbered(datagram, line));
    if (first == null) {
      return;
    }
    first.unanswered++;
    boolean differs = !first.line.body().equals(line.body());
    // Once the server may have evicted a client, it may execute that client's retry.
    if (differs || clients.size() > KeyValueService.CLIENTS_MAX) {
      first.reused = true;
      Invocation call = call(line);
      if (call != null) {
        transcript.unknown(datagram, call);
      }
    }
  }

  private void reply(Datagram datagram, @Nullable Line line) {
    Numbered asked = line == null ? null : requests.get(line.name());
    if (line == null || asked == null) {
      if (strangers.contains(datagram.socket())) {
        foreign = true;
      } else {
        transcript.violation(
            "the reply " + Datagram.quoted(datagram.text()) + " matches no request");
      }
      return;
    }
    String answer = line.body().stripTrailing();
    // A stale retry says nothing about whether its original was executed.
    if (answer.equals(STALE)) {
      return;
    }
    if (asked.reused) {
      transcript.skip("to a request id that was used twice");
      return;
    }
    foreign |= call(asked.line) == null && !isError(answer);
    asked.unanswered--;
    if (asked.reply == null) {
      asked.reply = datagram;
      asked.answer = answer;
    } else if (asked.unanswered < 0 && !asked.answer.equals(answer)) {
      transcript.differentReplies(asked.request.text(), asked.answer, answer);
    }
  }

  private static boolean isError(String answer) {
    return answer.equals("error") || answer.startsWith("error ");
  }

  /** Null if the line holds no command. A line end is ignored, as some servers do. */
  private static @Nullable Invocation call(Line line) {
    String[] words = line.body().strip().split("\\s+", -1);
    return switch (words[0] + "/" + (words.length - 1)) {
      case "get/1" -> new Invocation("get", words[1], null);
      case "del/1" -> new Invocation("delete", words[1], null);
      case "put/2", "append/2" -> new Invocation(words[0], words[1], words[2]);
      case "cas/3" -> new Invocation("cas", words[1], List.of(words[2], words[3]));
      default -> null;
    };
  }

  private void record(Numbered asked) {
    Invocation call = call(asked.line);
    Exchange exchange = new Exchange(asked.request, asked.reply);
    if (call == null) {
      if (asked.reply != null && !isError(asked.answer)) {
        transcript.impossibleReply(asked.request.text(), asked.answer);
      }
    } else if (asked.reply == null) {
      transcript.unknown(asked.request, call);
    } else if (isError(asked.answer)) {
      transcript.refused(exchange, call, asked.answer);
    } else {
      complete(exchange, call, asked.answer);
    }
  }

  private void complete(Exchange exchange, Invocation call, String answer) {
    int space = answer.indexOf(' ');
    String value = answer.substring(space + 1);
    String form = call.f() + ": " + (space < 0 ? answer : answer.substring(0, space) + " VALUE");

    switch (form) {
      case "get: ok VALUE" -> transcript.saw(exchange, call, value);
      case "get: nil" -> transcript.saw(exchange, call, null);
      case "put: ok", "cas: ok", "append: ok" -> transcript.ok(exchange, call);
      case "put: ok VALUE", "cas: ok VALUE", "append: ok VALUE" ->
          transcript.ok(exchange, call, new Tagged("new", value));
      case "delete: ok" -> transcript.found(exchange, call);
      case "cas: nil", "delete: nil" -> {
        transcript.refused(exchange, call, answer);
        transcript.saw(exchange, call, null);
      }
      case "cas: fail VALUE" -> {
        if (call.input() instanceof List<?> pair && pair.getFirst().equals(value)) {
          transcript.impossibleReply(exchange.request().text(), answer);
        }
        transcript.refused(exchange, call, answer);
        transcript.saw(exchange, call, value);
      }
      case "cas: fail" -> transcript.ok(exchange, call, false);
      default -> {
        transcript.impossibleReply(exchange.request().text(), answer);
        transcript.unknown(exchange.request(), call);
      }
    }
  }
}
