package io.quorate.check.engine;

import io.quorate.check.collect.Indexes;
import io.quorate.check.collect.Numbering;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Role;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Splits a history into the independent partitions that the model names, usually one per key.
 * Partitions are numbered in the order of their first call. Calls that carry no information belong
 * to none. Immutable.
 */
public final class Partitions {
  /** The partition number of an ignored call. */
  public static final int LEFT_OUT = -1;

  private final History history;
  private final Role[] roles;
  private final int[] partOfCall;
  private final Numbering names = new Numbering();

  /** Throws {@link ModelMismatch} if the model does not support one of the calls. */
  public Partitions(History history, Model<?> model) {
    this.history = history;
    List<Call> calls = history.calls();
    this.roles = new Role[calls.size()];
    this.partOfCall = new int[calls.size()];
    boolean foreign = false;
    for (int i = 0; i < roles.length; i++) {
      Call call = calls.get(i);
      roles[i] = role(model, call);
      foreign |= roles[i] == Role.FOREIGN;
      boolean ignored = roles[i] == Role.IGNORED || roles[i] == Role.FOREIGN;
      Object name = ignored ? null : model.partition(call);
      partOfCall[i] = ignored ? LEFT_OUT : names.of(name, Objects.hashCode(name));
    }
    for (int op = 0; foreign && op < history.size(); op++) {
      if (roleOf(op) == Role.FOREIGN) {
        throw new ModelMismatch(model, history.operation(op));
      }
    }
  }

  /** Returns the call's role, but ignores a crashed observation, whose result is unknown. */
  public static Role role(Model<?> model, Call call) {
    Role role = model.role(call);
    return role == Role.OBSERVATION && call.outcome() == Outcome.INFO ? Role.IGNORED : role;
  }

  public int count() {
    return names.values().size();
  }

  public @Nullable Object name(int part) {
    return names.values().get(part);
  }

  public Role roleOf(int operation) {
    return roles[history.callOf(operation)];
  }

  public int partOfCall(int call) {
    return partOfCall[call];
  }

  public int partOf(int operation) {
    return partOfCall[history.callOf(operation)];
  }

  /** Computes the operations of each partition, in invocation order. */
  public int[][] operations() {
    return Indexes.grouped(history.size(), count(), this::partOf);
  }
}
