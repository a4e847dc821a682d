package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The model of a key-value store, with one register per key; see {@link Models#keyValue}. The model
 * also checks what the reply to an update reveals, such as the key's old value.
 */
final class RegisterModel implements AppendModel<Held> {
  private final String name;
  private final Set<RegisterOps.Verb> verbs;
  private final String vocabulary;
  private final Held initial;

  /** The state after a delete: nil, or the initial value if that is empty. */
  private final Held deleted;

  private final Reading reading;

  private RegisterModel(
      String name, Set<RegisterOps.Verb> verbs, String vocabulary, Held initial, Reading reading) {
    this.name = name;
    this.verbs = verbs;
    this.vocabulary = vocabulary;
    this.initial = initial;
    this.deleted = isEmpty(initial.value()) ? initial : new Held(null);
    this.reading = reading;
  }

  static RegisterModel plain(Held initial, Reading reading) {
    Set<RegisterOps.Verb> verbs = EnumSet.of(RegisterOps.Verb.READ, RegisterOps.Verb.WRITE);
    return new RegisterModel("register", verbs, "read, write v", initial, reading);
  }

  static RegisterModel withCas(Held initial, Reading reading) {
    Set<RegisterOps.Verb> verbs =
        EnumSet.of(RegisterOps.Verb.READ, RegisterOps.Verb.WRITE, RegisterOps.Verb.CAS);
    return new RegisterModel(
        "cas-register", verbs, "read, write v, cas [from to]", initial, reading);
  }

  static RegisterModel keyValue(Held initial, Reading reading) {
    Set<RegisterOps.Verb> verbs = EnumSet.allOf(RegisterOps.Verb.class);
    return new RegisterModel(
        "kv", verbs, "get k, put k v, append k v, cas k [from to], delete k", initial, reading);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Held init() {
    return initial;
  }

  @Override
  public Role role(Call call) {
    RegisterOps.Verb verb = RegisterOps.verb(call.f());
    return verb == null || !verbs.contains(verb)
        ? Role.FOREIGN
        : RegisterOps.role(verb, call, reading);
  }

  @Override
  public @Nullable Held step(Held state, Call call) {
    RegisterOps.Verb verb = RegisterOps.verb(call.f());
    Held held = ByKey.resolved(state, call.key());
    if (RegisterOps.isRefusalWithClaim(call)) {
      return RegisterOps.allowsRefusal(held, call) ? state : null;
    }
    if (verb == RegisterOps.Verb.DELETE) {
      return mayDelete(held, call) ? deleted : null;
    }
    Held after = verb == null ? null : RegisterOps.step(verb, held, call);
    return held.equals(after) ? state : after;
  }

  @Override
  public @Nullable Reads<Held> reads(List<Call> calls) {
    for (Call call : calls) {
      if (RegisterOps.verb(call.f()) == RegisterOps.Verb.APPEND) {
        return new KeyReads(ByKey.resolved(initial, call.key()).value(), calls);
      }
    }
    return null;
  }

  @Override
  public @Nullable Kind kind() {
    return initial.value() instanceof ByKey ? null : new Kind.Register(initial.value());
  }

  @Override
  public @Nullable Move move(Call call) {
    if (RegisterOps.isRefusalWithClaim(call)) {
      return null;
    }
    RegisterOps.Verb verb = RegisterOps.verb(call.f());
    if (verb == RegisterOps.Verb.DELETE) {
      return call.output() instanceof Tagged ? null : new Move.Write(deleted.value());
    }
    return verb == null ? null : RegisterOps.move(verb, call);
  }

  private static boolean isEmpty(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case String text -> text.isEmpty();
      case Collection<?> values -> values.isEmpty();
      default -> value.equals(0L) || value.equals(false);
    };
  }

  /** Checks a delete's result. A key that exists may hold the empty initial value. */
  private boolean mayDelete(Held held, Call call) {
    return switch (call.output()) {
      case Tagged(String tag, Object there) when tag.equals("existed") ->
          Boolean.TRUE.equals(there)
              ? deleted.value() != null || held.value() != null
              : held.value() == null || held.equals(deleted);
      case null, default -> RegisterOps.allowsReply(held, deleted, call.output());
    };
  }

  @Override
  public @Nullable String refusal(Held state, Call call) {
    return call.output() instanceof Tagged claim && claim.tag().equals(ReplyClaims.IMPOSSIBLE)
        ? "the protocol has no such reply to this request"
        : null;
  }

  @Override
  public long footprintBytes(Held state) {
    return state.footprintBytes();
  }

  @Override
  public String vocabulary() {
    return vocabulary;
  }
}
