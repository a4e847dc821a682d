package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operations shared by the register, cas-register and key-value models. */
final class RegisterOps {
  enum Verb {
    READ,
    WRITE,
    CAS,
    APPEND,
    DELETE
  }

  private RegisterOps() {}

  static @Nullable Verb verb(String f) {
    return switch (f) {
      case "read", "get" -> Verb.READ;
      case "write", "put", "set" -> Verb.WRITE;
      case "cas" -> Verb.CAS;
      case "append" -> Verb.APPEND;
      case "delete", "del" -> Verb.DELETE;
      default -> null;
    };
  }

  static Role role(Verb verb, Call call, Reading reading) {
    if (isRefusalWithClaim(call)) {
      return Role.OBSERVATION;
    }
    return switch (verb) {
      case READ -> reading.roleOfRead(call, Object.class);
      case CAS -> casRole(call, reading);
      case WRITE, DELETE -> {
        boolean informative = call.output() instanceof Tagged;
        yield call.outcome() == Outcome.FAIL
            ? Role.IGNORED
            : informative ? Role.UPDATE : Role.OVERWRITE;
      }
      case APPEND -> {
        if (call.input() == null) {
          yield Role.FOREIGN;
        }
        yield call.outcome() == Outcome.FAIL ? Role.IGNORED : Role.UPDATE;
      }
    };
  }

  static boolean isRefusalWithClaim(Call call) {
    return call.outcome() == Outcome.FAIL && ReplyClaims.isClaim(call.output());
  }

  /**
   * True if the reply to a failed operation is consistent with the register's value. For example, a
   * compare-and-set must not report a mismatch while the register has the expected value.
   */
  static boolean allowsRefusal(Held held, Call call) {
    boolean compares =
        call.output() instanceof Tagged claim && !claim.tag().equals(ReplyClaims.EXISTED);
    boolean matched =
        call.input() instanceof List<?> pair
            && !pair.isEmpty()
            && Objects.equals(pair.getFirst(), held.value());
    return !(compares && matched) && allowsReply(held, held, call.output());
  }

  private static Role casRole(Call call, Reading reading) {
    if (!(call.input() instanceof List<?> pair) || pair.size() != 2) {
      return Role.FOREIGN;
    }
    if (sawAnotherValue(call)) {
      return Role.OBSERVATION;
    }
    boolean same = Objects.equals(pair.get(0), pair.get(1));
    return switch (call.outcome()) {
      case OK -> same ? Role.OBSERVATION : Role.UPDATE;
      case INFO -> same ? Role.IGNORED : Role.UPDATE;
      case FAIL ->
          reading.failedCas() == FailedCas.SAW_ANOTHER_VALUE ? Role.OBSERVATION : Role.IGNORED;
    };
  }

  /** A cas that returned, and returned false: the comparison was made and failed. */
  private static boolean sawAnotherValue(Call call) {
    return call.outcome() == Outcome.OK && Boolean.FALSE.equals(call.output());
  }

  static @Nullable Held step(Verb verb, Held held, Call call) {
    Held after =
        switch (verb) {
          case READ -> Objects.equals(held.value(), call.output()) ? held : null;
          case WRITE -> new Held(call.input());
          case CAS -> cas(held, call);
          case APPEND -> append(held, call.input());
          case DELETE -> new Held(null);
        };
    return after != null && allowsReply(held, after, call.output()) ? after : null;
  }

  static @Nullable Move move(Verb verb, Call call) {
    return switch (verb) {
      case READ -> new Move.Read(call.output());
      case WRITE -> call.output() instanceof Tagged ? null : new Move.Write(call.input());
      case DELETE -> new Move.Write(null);
      case CAS -> call.output() instanceof Tagged ? null : moveOfCas(call);
      case APPEND -> null;
    };
  }

  /** A failed comparison has no move: it only reveals what the value was not. */
  private static @Nullable Move moveOfCas(Call call) {
    List<?> pair = (List<?>) Objects.requireNonNull(call.input());
    if (call.outcome() == Outcome.FAIL || sawAnotherValue(call)) {
      return null;
    }
    return Objects.equals(pair.get(0), pair.get(1))
        ? new Move.Read(pair.get(0))
        : new Move.Cas(pair.get(0), pair.get(1));
  }

  private static @Nullable Held cas(Held held, Call call) {
    List<?> pair = (List<?>) Objects.requireNonNull(call.input());
    boolean equal = Objects.equals(held.value(), pair.get(0));
    if (call.outcome() == Outcome.FAIL || sawAnotherValue(call)) {
      return equal ? null : held;
    }
    return equal ? new Held(pair.get(1)) : null;
  }

  /**
   * True if what a reply reveals about a register, such as its old value, is consistent with the
   * register's values before and after the operation. Also true if the reply reveals nothing.
   */
  static boolean allowsReply(Held before, Held after, @Nullable Object answer) {
    if (!(answer instanceof Tagged claim)) {
      return true;
    }
    boolean existed = before.value() != null;
    return switch (claim.tag()) {
      case ReplyClaims.OLD -> matches(before.value(), claim.value());
      case ReplyClaims.NEW -> matches(after.value(), claim.value());
      case ReplyClaims.EXISTED -> Objects.equals(claim.value(), existed);
      case ReplyClaims.MISMATCH -> existed || !Objects.equals(claim.value(), true);
      case ReplyClaims.IMPOSSIBLE -> false;
      default -> true;
    };
  }

  private static boolean matches(@Nullable Object value, @Nullable Object reply) {
    if (value == null && Long.valueOf(0).equals(reply)) {
      return true;
    }
    return switch (value) {
      case String text when reply instanceof Long length -> text.length() == length;
      case List<?> list when reply instanceof Long length -> list.size() == length;
      case null, default -> Objects.equals(value, reply);
    };
  }

  private static @Nullable Held append(Held held, @Nullable Object tail) {
    return switch (held.value()) {
      case null -> new Held(tail instanceof String ? tail : Collections.singletonList(tail));
      case String head when tail instanceof String s -> new Held(head + s);
      case List<?> head -> {
        List<@Nullable Object> longer = new ArrayList<>(head);
        longer.add(tail);
        yield new Held(Collections.unmodifiableList(longer));
      }
      default -> null;
    };
  }
}
