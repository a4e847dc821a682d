package io.quorate.check.reference;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.FailedCas;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One key of a store, or a log, in which half of the calls are appends.
 *
 * @param reveals the replies that updates may give, besides none
 */
record AppendSpecification(
    Form form, @Nullable Object initial, boolean hasCas, FailedCas failedCas, List<Reply> reveals)
    implements Specification {

  enum Form {
    TEXT,
    LIST,
    /** Has only appends and gets. */
    LOG
  }

  enum Reply {
    OLD_VALUE,
    NEW_VALUE,
    OLD_LENGTH,
    NEW_LENGTH,
    EXISTED
  }

  private record Value(@Nullable Object held) {}

  @Override
  public Object start() {
    return new Value(form == Form.LOG ? List.of() : initial);
  }

  @Override
  public List<Object> after(Object state, Call call) {
    Object held = ((Value) state).held();
    if (call.f().equals("get")) {
      boolean agrees = call.outcome() != Outcome.OK || Objects.equals(held, call.output());
      return agrees ? List.of(state) : List.of();
    }
    boolean isCas = call.f().equals("cas");
    boolean possible = !isCas || isExpected(held, call.input());
    if (call.outcome() == Outcome.FAIL) {
      boolean compared =
          isCas && (call.output() instanceof Tagged || failedCas == FailedCas.SAW_ANOTHER_VALUE);
      return !(compared && possible) && fits(call, held, held) ? List.of(state) : List.of();
    }
    Object next = changed(held, call.f(), call.input());
    return possible && fits(call, held, next) ? List.of(new Value(next)) : List.of();
  }

  private boolean fits(Call call, @Nullable Object before, @Nullable Object after) {
    if (!(call.output() instanceof Tagged claim)) {
      return true;
    }
    boolean mayExist = call.f().equals("delete") && "".equals(initial) && "".equals(before);
    return (mayExist && claim.tag().equals("existed"))
        || Stream.of(Reply.values()).anyMatch(each -> claim.equals(reply(each, before, after)));
  }

  private static Tagged reply(Reply reply, @Nullable Object before, @Nullable Object after) {
    return switch (reply) {
      case OLD_VALUE -> new Tagged("old", before);
      case NEW_VALUE -> new Tagged("new", after);
      case OLD_LENGTH -> new Tagged("old", length(before));
      case NEW_LENGTH -> new Tagged("new", length(after));
      case EXISTED -> new Tagged("existed", before != null);
    };
  }

  private static long length(@Nullable Object value) {
    return value instanceof List<?> list ? list.size() : Objects.toString(value, "").length();
  }

  private static boolean isExpected(@Nullable Object held, @Nullable Object pair) {
    return pair instanceof List<?> list && Objects.equals(list.getFirst(), held);
  }

  private @Nullable Object changed(@Nullable Object held, String f, @Nullable Object input) {
    return switch (f) {
      case "put" -> input;
      case "append" -> appended(held, Objects.requireNonNull(input));
      case "delete" -> "".equals(initial) ? "" : null;
      default -> input instanceof List<?> pair ? pair.getLast() : null;
    };
  }

  private Object appended(@Nullable Object held, Object tail) {
    if (form == Form.TEXT) {
      return Objects.toString(held, "") + tail;
    }
    Stream<?> head = held instanceof List<?> list ? list.stream() : Stream.empty();
    return Stream.concat(head, Stream.of(tail)).toList();
  }

  @Override
  public Request draw(RandomGenerator random, long fresh) {
    return switch (random.nextInt(form == Form.LOG ? 9 : 12)) {
      case 0, 1, 2 -> new Request("get", null);
      case 9 -> new Request("put", value(random));
      case 10 -> new Request("delete", null);
      case 11 ->
          hasCas
              ? new Request("cas", List.of(value(random), value(random)))
              : new Request("put", value(random));
      default -> new Request("append", piece(random));
    };
  }

  /**
   * Few pieces, so that different orders often give the same text, or a list with the same hash.
   */
  private Object piece(RandomGenerator random) {
    return form == Form.TEXT
        ? List.of("a", "b", "ab", "c").get(random.nextInt(4))
        : List.of(0L, 1L, 31L).get(random.nextInt(3));
  }

  private Object value(RandomGenerator random) {
    Object value = form == Form.TEXT ? "" : List.of();
    for (int pieces = random.nextInt(4); pieces > 0; pieces--) {
      value = appended(value, piece(random));
    }
    return value;
  }

  @Override
  public Result run(Object state, Request request, RandomGenerator random) {
    Object held = ((Value) state).held();
    if (request.f().equals("get")) {
      return Result.ok(state, held);
    }
    if (request.f().equals("cas") && !isExpected(held, request.input())) {
      boolean tells = reveals.contains(Reply.OLD_VALUE);
      return new Result(state, tells ? reply(Reply.OLD_VALUE, held, held) : null, true);
    }
    Object next = changed(held, request.f(), request.input());
    return Result.ok(new Value(next), anyReply(random, held, next));
  }

  private @Nullable Tagged anyReply(
      RandomGenerator random, @Nullable Object before, @Nullable Object after) {
    return reveals.isEmpty() || random.nextInt(3) > 0
        ? null
        : reply(reveals.get(random.nextInt(reveals.size())), before, after);
  }

  @Override
  public @Nullable Object guess(Request request, RandomGenerator random, long fresh) {
    return request.f().equals("get")
        ? value(random)
        : anyReply(random, value(random), value(random));
  }
}
