package io.quorate.fabric.client;

import io.quorate.fabric.server.KeyValueService;
import io.quorate.fabric.server.RedisService;
import io.quorate.fabric.server.Resp;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates between the requests and answers of {@link KeyValueService} and those of Redis. */
final class RedisCodec implements StreamCodec {

  private static final Pattern LENGTH = Pattern.compile(":\\+?\\d{1,18}");

  /** Redis gives this error before it runs the command. */
  private static final String NO_MEMORY = "-OOM ";

  @Override
  public String encode(String command) {
    String[] words = command.split(" ", -1);
    return switch (words[0]) {
      case "get" -> Resp.command("GET", words[1]);
      case "put" -> Resp.command("SET", words[1], words[2]);
      case "append" -> Resp.command("APPEND", words[1], words[2]);
      case "cas" ->
          Resp.command("EVAL", RedisService.COMPARE_AND_SET, "1", words[1], words[2], words[3]);
      case "del" -> Resp.command("DEL", words[1]);
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    };
  }

  @Override
  public int answerLength(CharSequence received) {
    int end = Resp.end(received);
    return end == Resp.INCOMPLETE ? 0 : end;
  }

  @Override
  public @Nullable String decode(String command, String answer) {
    List<String> items = Resp.items(answer);
    String item = items.size() == 1 ? items.getFirst() : "";
    return switch (command.substring(0, command.indexOf(' '))) {
      case "get" ->
          item.startsWith("$")
              ? "ok " + item.substring(1)
              : answer.equals("$-1\r\n") ? "nil" : null;
      case "put" ->
          item.equals("+OK") ? "ok" : item.startsWith(NO_MEMORY) ? "error out of memory" : null;
      case "append" -> LENGTH.matcher(item).matches() ? "ok " + item.substring(1) : null;
      case "cas" -> okOr("fail", item);
      default -> okOr("nil", item);
    };
  }

  private static @Nullable String okOr(String other, String item) {
    return item.equals(":1") ? "ok" : item.equals(":0") ? other : null;
  }
}
