package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.Call;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates a process's key-value requests. Written values are unique within a run, so a value that
 * is read identifies its write.
 */
public final class KeyValueRequests implements RequestSource {

  private static final Pattern COMMAND =
      Pattern.compile("(get|del) [!-~]+|(put|append)( [!-~]+){2}|cas( [!-~]+){3}");

  private final String process;
  private final Workload workload;
  private final boolean onlyReads;
  private final SeededRandom random;
  private final KeyValueReplies replies;

  /** The last value seen for each key number, which the next cas expects. */
  private final Long2ObjectHashMap<String> seen = new Long2ObjectHashMap<>();

  private long written;
  private String latestF = "";
  private int latestKey;

  /** The value that the latest request's key has if the answer is a bare {@code ok}; or empty. */
  private String latestValue = "";

  KeyValueRequests(
      String process, Protocol spoken, Workload workload, boolean onlyReads, SeededRandom random) {
    this.process = process;
    this.onlyReads = onlyReads;
    this.workload = workload;
    this.random = random;
    this.replies = new KeyValueReplies(spoken, workload.valueBytes() > 0);
  }

  @Override
  public Request next() {
    latestKey = random.nextInt(workload.keys());
    String key = "k" + latestKey;
    if (onlyReads || random.nextInt(100) < workload.readPercent()) {
      return request("get", key, null, "", "get " + key, true);
    }
    int drawn =
        random.nextInt(
            workload.puts() + workload.appends() + workload.compares() + workload.deletes());
    if (drawn < workload.puts()) {
      return put(key);
    }
    drawn -= workload.puts();
    if (drawn < workload.appends()) {
      String more = fresh();
      return write("append", key, more, "", "append " + key + " " + more);
    }
    drawn -= workload.appends();
    if (drawn < workload.compares()) {
      return compareAndSet(key);
    }
    return write("delete", key, null, "", "del " + key);
  }

  @Override
  public Request listed(String command) {
    if (!isCommand(command)) {
      throw new IllegalArgumentException("not a key-value request: " + command);
    }
    String[] words = command.split(" ", -1);
    String key = words[1];
    return switch (words[0]) {
      case "get" -> request("get", key, null, "", command, true);
      case "del" -> write("delete", key, null, "", command);
      case "cas" -> write("cas", key, List.of(words[2], words[3]), "", command);
      default -> write(words[0], key, words[2], "", command);
    };
  }

  /** True if the key-value store understands the text. */
  public static boolean isCommand(String text) {
    return COMMAND.matcher(text).matches();
  }

  /** The command that caused a call of the history. */
  public static String command(Call call) {
    String head = (call.f().equals("delete") ? "del" : call.f()) + " " + call.key();
    return switch (call.input()) {
      case null -> head;
      case List<?> values -> head + " " + values.getFirst() + " " + values.getLast();
      case Object value -> head + " " + value;
    };
  }

  private Request write(
      String f, String key, @Nullable Object input, String value, String command) {
    return request(f, key, input, value, command, workload.protocol().remembersAnswers());
  }

  private Request request(
      String f,
      String key,
      @Nullable Object input,
      String value,
      String command,
      boolean mayRepeat) {
    latestF = f;
    latestValue = value;
    return new Request(f, key, input, command, mayRepeat);
  }

  private Request put(String key) {
    String value = fresh();
    return write("put", key, value, value, "put " + key + " " + value);
  }

  private Request compareAndSet(String key) {
    String old = Objects.requireNonNullElse(seen.get(latestKey), "never-written");
    String value = fresh();
    String command = "cas " + key + " " + old + " " + value;
    return write("cas", key, List.of(old, value), value, command);
  }

  private String fresh() {
    String value = process + "/" + ++written;
    int padding = workload.valueBytes() - value.length();
    return padding > 0 ? value + ".".repeat(padding) : value;
  }

  @Override
  public boolean answered(String answer, HistoryRecorder history, int of, long nowNs) {
    learn(answer);
    return replies.record(latestF, answer, history, of, nowNs);
  }

  /** Remembers the key's value for the next cas, if the reply reveals it. */
  private void learn(String answer) {
    boolean wrote = answer.equals("ok") && workload.protocol().comparesValues();
    String value = wrote ? latestValue : KeyValueReplies.valueIn(answer);

    if (!value.isEmpty() && !replies.isLength(latestF)) {
      seen.put(latestKey, value);
    }
  }
}
