package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * See {@link Models#log}. An append may return its offset from 0, as a number or {@code [offset
 * v]}, or the length or contents tagged {@code #old} or {@code #new}. Other results, and echoes of
 * the argument, are ignored.
 */
record Log(Reading reading) implements AppendModel<PersistentStack> {
  private static final int PAIR = 2;

  @Override
  public String name() {
    return "log";
  }

  @Override
  public PersistentStack init() {
    return PersistentStack.EMPTY;
  }

  @Override
  public Role role(Call call) {
    return switch (call.f()) {
      case "append" -> roleOfAppend(call);
      case "read", "get" -> reading.roleOfRead(call, List.class);
      default -> Role.FOREIGN;
    };
  }

  private static Role roleOfAppend(Call call) {
    if (call.input() == null) {
      return Role.FOREIGN;
    }
    return call.outcome() == Outcome.FAIL ? Role.IGNORED : Role.UPDATE;
  }

  @Override
  public @Nullable PersistentStack step(PersistentStack log, Call call) {
    Object value = call.input();
    if (!call.f().equals("append")) {
      return log.holds(values(call)) ? log : null;
    }
    Long place = place(call);
    boolean elsewhere = place != null && place != log.size();
    if (value == null || elsewhere) {
      return null;
    }
    PersistentStack longer = log.plus(value);
    return switch (call.output()) {
      case Tagged(String tag, List<?> all) ->
          (tag.equals("new") ? longer : log).holds(all) ? longer : null;
      case null, default -> longer;
    };
  }

  private static List<?> values(Call call) {
    return call.output() instanceof List<?> values ? values : List.of();
  }

  /** Returns the offset that an append reported, or null. */
  private static @Nullable Long place(Call call) {
    return switch (call.output()) {
      case Long n when !n.equals(call.input()) -> n;
      case Tagged(String tag, Long n) -> tag.equals("new") ? n - 1 : n;
      case List<?> pair
          when pair.size() == PAIR
              && pair.getFirst() instanceof Long n
              && !pair.equals(call.input())
              && pair.getLast() != null
              && pair.getLast().equals(call.input()) ->
          n;
      case null, default -> null;
    };
  }

  @Override
  public Reads<PersistentStack> reads(List<Call> calls) {
    return new LogReads(calls, calls.stream().anyMatch(call -> place(call) != null));
  }

  @Override
  public Kind kind() {
    return new Kind.Log();
  }

  @Override
  public @Nullable Move move(Call call) {
    Object value = call.input();
    if (!call.f().equals("append")) {
      return new Move.ReadLog(values(call));
    }
    boolean informative = place(call) != null || call.output() instanceof Tagged;
    return value == null || informative ? null : new Move.Append(value);
  }

  @Override
  public long footprintBytes(PersistentStack log) {
    return PersistentStack.LINK_BYTES;
  }

  @Override
  public String vocabulary() {
    return "append v, read";
  }
}
