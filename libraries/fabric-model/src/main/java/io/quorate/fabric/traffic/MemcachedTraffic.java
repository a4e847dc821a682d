package io.quorate.fabric.traffic;

import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.fabric.server.MemcachedFrame;
import io.quorate.fabric.traffic.Transcript.Invocation;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads memcached's text protocol over UDP as calls of a key-value store. Memcached executes every
 * datagram, so a retry is an operation of its own. Flags and cas versions are not modelled.
 *
 * @see <a
 *     href="https://github.com/memcached/memcached/blob/master/doc/protocol.txt">protocol.txt</a>
 */
final class MemcachedTraffic {
  private static final int HEADER_BYTES = 8;
  private static final int ID_BYTES = 2;
  private static final String EOL = "\r\n";
  private static final Pattern GET = Pattern.compile("gets? ([^\r\n]++)\r?\n");
  private static final Pattern DELETE =
      Pattern.compile("delete +(\\S+)(?: +0)?(?: +noreply)? *\r?\n");
  private static final Pattern STORE =
      Pattern.compile(
          "(set|add|replace|append|prepend|cas) +(\\S+) +\\d+ +(-?\\d+) +(\\d{1,9})(?: +\\d+)?(?: +noreply)? *\r?\n(.*)\r\n",
          Pattern.DOTALL);
  private static final Pattern UNMODELLED =
      Pattern.compile("(incr|decr|touch) +(\\S+) [^\r\n]*\r?\n");
  private static final Pattern KEYLESS =
      Pattern.compile("(version|stats|verbosity)( [^\r\n]*)?\r?\n");

  /** Requests to which even correct hosts may send several different replies. */
  private static final Pattern VARYING =
      Pattern.compile(KEYLESS + "|gets? +\\S+ +\\S.*", Pattern.DOTALL);

  private static final Pattern VALUE =
      Pattern.compile("VALUE (\\S+) \\d+ (\\d{1,9})(?: \\d+)?\r\n");
  private static final Pattern ERROR = Pattern.compile("(CLIENT_|SERVER_)?ERROR.*", Pattern.DOTALL);

  private final Transcript transcript = new Transcript();

  /** True if items may vanish, on each host at another time. */
  private boolean expiring;

  private MemcachedTraffic() {}

  /** True if some request is a memcached frame that reads, stores or deletes. */
  static boolean isRecognised(List<Datagram> datagrams) {
    return datagrams.stream()
        .filter(Datagram::request)
        .map(MemcachedTraffic::text)
        .anyMatch(text ->
            text != null
                && Stream.of(GET, STORE, DELETE).anyMatch(each -> each.matcher(text).matches()));
  }

  static ObservedTraffic read(List<Datagram> datagrams) {
    MemcachedTraffic reader = new MemcachedTraffic();
    Map<Exchange, Datagram> surplus = new LinkedHashMap<>();
    List<Datagram> framed = datagrams.stream().filter(MemcachedTraffic::beginsMessage).toList();
    Exchange.pair(
            framed,
            each -> each.socket() + " " + each.payload().substring(0, ID_BYTES),
            _ -> reader.transcript.skip("to a socket with several unanswered requests of one id"),
            surplus::putIfAbsent)
        .forEach(reader::record);
    surplus.forEach(reader::compare);
    return reader.transcript.finish("memcached", Models.keyValue(null, Reading.DEFAULT));
  }

  /** Memcached ignores a datagram without a header; a long reply counts by its first datagram. */
  private static boolean beginsMessage(Datagram datagram) {
    return datagram.payload().length() >= HEADER_BYTES
        && (datagram.request() || datagram.payload().startsWith("\0\0", ID_BYTES));
  }

  /** Null unless the datagram holds a whole message. */
  private static @Nullable String text(@Nullable Datagram datagram) {
    MemcachedFrame frame = datagram == null ? null : MemcachedFrame.read(datagram.bytes());
    return frame == null ? null : frame.text();
  }

  private void compare(Exchange exchange, Datagram second) {
    String request = text(exchange.request());
    String one = text(exchange.reply());
    String other = text(second);
    if (request == null || one == null || other == null || VARYING.matcher(request).matches()) {
      return;
    }
    // Once an item has expired on only one host, the hosts' cas versions differ for all keys.
    if (!expiring && !transcript.isAbandoned()) {
      transcript.differentReplies(request, one, other);
    }
  }

  private void record(Exchange exchange) {
    String request = exchange.request().payload().substring(HEADER_BYTES);
    String reply = text(exchange.reply());
    if (reply == null && exchange.reply() != null) {
      transcript.skip("that span several datagrams");
    }
    Matcher get = GET.matcher(request);
    Matcher store = STORE.matcher(request);
    Matcher delete = DELETE.matcher(request);
    Matcher unmodelled = UNMODELLED.matcher(request);
    if (get.matches()) {
      get(exchange, List.of(get.group(1).strip().split(" +", -1)), reply);
    } else if (store.matches() && store.group(5).length() == Integer.parseInt(store.group(4))) {
      store(exchange, store, reply);
    } else if (delete.matches()) {
      write(exchange, "delete", new Invocation("delete", delete.group(1), null), reply);
    } else if (unmodelled.matches()) {
      exclude(unmodelled.group(2), unmodelled.group(1), unmodelled.group(1).equals("touch"));
    } else if (!KEYLESS.matcher(request).matches() && !isRejected(request, reply)) {
      transcript.abandon("the model has no memcached request " + Datagram.quoted(request));
      // Without this entry, `quorate check` would take the rest for the whole history.
      transcript.unknown(exchange.request(), Invocation.opaque(request));
    }
  }

  private static boolean isRejected(String request, @Nullable String reply) {
    return ("ERROR" + EOL).equals(reply) && request.indexOf('\n') == request.length() - 1;
  }

  private void exclude(String key, String reason, boolean expires) {
    transcript.exclude(key, reason);
    expiring |= expires;
  }

  /**
   * Memcached may answer each of several keys in a message of its own, so absence proves nothing.
   */
  private void get(Exchange exchange, List<String> keys, @Nullable String reply) {
    boolean answered = reply != null && !ERROR.matcher(reply).matches();
    Map<String, String> values = reply != null && answered ? values(reply, keys.size() > 1) : null;
    if (reply != null && answered && (values == null || !keys.containsAll(values.keySet()))) {
      transcript.impossibleReply("get " + String.join(" ", keys), reply);
    }
    for (String key : keys) {
      Invocation call = new Invocation("get", key, null);
      if (values == null || (keys.size() > 1 && !values.containsKey(key))) {
        transcript.unknown(exchange.request(), call);
      } else {
        transcript.ok(exchange, call, values.get(key));
      }
    }
  }

  /** The items of a retrieval's reply; null if it is malformed. */
  private static @Nullable Map<String, String> values(String reply, boolean partial) {
    Map<String, String> values = new LinkedHashMap<>();
    Matcher value = VALUE.matcher(reply);
    int at = 0;
    while (value.region(at, reply.length()).lookingAt()) {
      int end = value.end() + Integer.parseInt(value.group(2));
      if (!reply.startsWith(EOL, end)) {
        return null;
      }
      values.put(value.group(1), reply.substring(value.end(), end));
      at = end + EOL.length();
    }
    String rest = reply.substring(at);
    return rest.equals("END" + EOL) || (partial && rest.isEmpty()) ? values : null;
  }

  private void store(Exchange exchange, Matcher store, @Nullable String reply) {
    String command = store.group(1);
    String key = store.group(2);
    String value = store.group(5);
    if (command.equals("prepend")) {
      exclude(key, command, false);
    } else if (!store.group(3).equals("0") && !command.equals("append")) {
      exclude(key, "expiry", true);
    }
    Invocation call =
        switch (command) {
          case "add" -> add(key, value);
          case "append", "prepend" -> new Invocation("append", key, value);
          default -> new Invocation("put", key, value);
        };
    write(exchange, command, call, reply);
  }

  /** A write on condition that the key is absent; the result false says that it is present. */
  private static Invocation add(String key, @Nullable Object value) {
    return new Invocation("cas", key, Arrays.asList(null, value));
  }

  /** Without a reply, a conditional write counts as an unconditional one that may not happen. */
  private void write(Exchange exchange, String command, Invocation call, @Nullable String reply) {
    String key = Objects.requireNonNull(call.key());
    if (reply == null || ERROR.matcher(reply).matches()) {
      transcript.unknown(exchange.request(), call);
      if (reply != null && reply.startsWith("SERVER_ERROR")) {
        exclude(key, "SERVER_ERROR", true); // A failed set also deletes the old item.
      }
      return;
    }
    switch (command + " " + reply.strip()) {
      case "set STORED", "add STORED", "prepend STORED" -> transcript.ok(exchange, call);
      case "replace STORED", "append STORED", "cas STORED", "delete DELETED" ->
          transcript.found(exchange, call);
      case "add NOT_STORED" -> transcript.ok(exchange, call, false);
      case "cas EXISTS" -> transcript.ok(exchange, add(key, call.input()), false);
      case "replace NOT_STORED", "cas NOT_FOUND", "delete NOT_FOUND" -> {
        transcript.refused(exchange, call, reply.strip());
        transcript.saw(exchange, call, null);
      }
      case "set NOT_STORED", "append NOT_STORED", "prepend NOT_STORED" ->
          transcript.refused(exchange, call, reply.strip());
      default -> {
        transcript.impossibleReply(command + " " + key, reply);
        transcript.unknown(exchange.request(), call);
      }
    }
  }
}
