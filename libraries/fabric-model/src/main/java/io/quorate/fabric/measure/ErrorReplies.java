package io.quorate.fabric.measure;

import io.quorate.check.history.Call;
import io.quorate.fabric.script.ScriptLine;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tells the error replies of the protocols that Quorate's clients and example servers speak.
 * Nothing says which protocol a user's requests are in, so a binary reply counts only if its
 * request has the form of the same protocol.
 *
 * <p>A reply that a key or name is absent, or that a condition does not hold, is no error, unless
 * its protocol puts it among the errors, as HTTP does with 404.
 */
final class ErrorReplies {
  /**
   * How a request and its error begin, with a character for each byte.
   *
   * @param idBytes how many of their first bytes are equal
   */
  private record Form(Pattern request, Pattern reply, int idBytes) {
    Form(String request, String reply, int idBytes) {
      this(
          Pattern.compile(request, Pattern.DOTALL),
          Pattern.compile(reply, Pattern.DOTALL),
          idBytes);
    }

    boolean fits(String asked, String answer) {
      return request.matcher(asked).lookingAt()
          && reply.matcher(answer).lookingAt()
          && asked.regionMatches(0, answer, 0, idBytes);
    }
  }

  private static final String MEMCACHED = "(CLIENT_|SERVER_)?ERROR";

  /** The errors that need no look at their request. */
  private static final Pattern PLAIN =
      Pattern.compile(
          String.join(
              "|",
              "(error|" + MEMCACHED + ")($|[\\s:])",
              // Redis and NATS, also after a greeting, or after the +QUEUED of a transaction.
              "((\\+|INFO )[^\r]*+\r\n)*+(-[A-Z]{2,} |-[A-Za-z][^\r]*+\r\n|![0-9]+\r\n)",
              // NATS's JetStream.
              "(\\+OK\r\n)?MSG [^\r]*+\r\n\\{(\"type\":\"[^\"]*+\",)?\"error\":",
              "(HTTP/1\\.1 100 [^\r]*+\r\n\r\n)?HTTP/1\\.[01] [45][0-9]{2}\\b",
              // DNS, as the built-in clients record it.
              "(FORMERR|SERVFAIL|NOTIMP|REFUSED|RCODE[0-9]+)($|,)",
              // PostgreSQL's ErrorResponse, also after ParseComplete and BindComplete.
              "([12]\\x00{3}\\x04)*+E\\x00{2}..S[^\\x00]++\\x00[VC]",
              // MariaDB's ERR_Packet.
              "..\\x00.\\xff..#[0-9A-Z]{5}"),
          Pattern.DOTALL);

  /** The bytes of a DNS query with one question, from its flags on. */
  private static final String DNS_QUERY = "[\\x00-\\x7f].\\x00\\x01";

  /** The flags of a DNS reply whose code, in the last four bits, is not NOERROR or NXDOMAIN. */
  private static final String DNS_ERROR =
      IntStream.range(0, 16)
          .mapToObj(high -> String.format(Locale.ROOT, "\\x%1$x0\\x%1$x3", high))
          .collect(Collectors.joining("", "[\\x80-\\xff][^", "]"));

  private static final List<Form> BINARY =
      List.of(
          // Memcached's frame on UDP.
          new Form("..\\x00{3}\\x01", "..\\x00{2}..\\x00{2}" + MEMCACHED, 2),
          // Memcached's binary protocol, without the statuses of absent and existing keys.
          new Form("\\x80.{23}", "\\x81.{5}(?!\\x00[\\x00-\\x02\\x05]).{18}", 0),
          // DNS on UDP, and on TCP, where the length comes first.
          new Form(".." + DNS_QUERY, ".." + DNS_ERROR, 2),
          new Form("\\x00..." + DNS_QUERY + "\\x00{2}", "\\x00..." + DNS_ERROR, 0),
          // CoAP's codes 4.xx and 5.xx.
          new Form("[\\x40-\\x58][\\x01-\\x07]..", "[\\x40-\\x68][\\x80-\\xbf]..", 0),
          // MQTT's CONNACK, PUBACK, PUBREC and SUBACK.
          new Form("\\x10.{1,4}\\x00(\\x04MQTT|\\x06MQIsdp)", "\\x20..[^\\x00]", 0),
          new Form("[\\x32-\\x3d]", "[\\x40\\x50][\\x03-\\x1f]..[\\x80-\\xff]", 0),
          new Form("\\x82", "\\x90(\\x03..|\\x04..\\x00)[\\x80-\\xff]", 0));

  private ErrorReplies() {}

  /** Whether a call's answer, as the history has it, is an error. */
  static boolean isError(Call call, String answer) {
    boolean isEscaped = call.f().equals(ScriptLine.SEND);
    String reply = isEscaped ? ScriptLine.unescaped(answer) : answer;
    if (PLAIN.matcher(reply).lookingAt()) {
      return true;
    }
    if (!(call.input() instanceof String text)) {
      return false;
    }
    String request = isEscaped ? ScriptLine.unescaped(text) : text;
    return BINARY.stream().anyMatch(form -> form.fits(request, reply));
  }
}
