package io.quorate.check.monitor;

import io.quorate.check.collect.Numbering;
import io.quorate.check.engine.Partitions;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.model.Model;
import io.quorate.check.model.Move;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The {@link Move} of each call. */
@SuppressWarnings("EnumOrdinal") // A type shares a word with a hash, which saves a scattered load.
final class MoveTable {
  enum Type {
    READ,
    WRITE,
    CAS,
    PUT,
    TAKE,
    TAKE_UNKNOWN,
    FIND_EMPTY,
    ADD,
    TOUCH,
    READ_SET,
    APPEND,
    READ_LOG,
    OTHER
  }

  static final int NO_VALUE = Numbering.ABSENT;

  private static final Type[] TYPES = Type.values();

  final Partitions partitions;

  /** By call, the hash of its value above its type. Ignored calls have no entries. */
  private final long[] entries;

  /** By call, its value; or the move itself, if that has not exactly one. */
  private final @Nullable Object[] contents;

  MoveTable(History history, Model<?> model, Partitions partitions) {
    List<Call> calls = history.calls();
    this.partitions = partitions;
    this.entries = new long[calls.size()];
    this.contents = new Object[calls.size()];
    for (int call = 0; call < calls.size(); call++) {
      if (partitions.partOfCall(call) != Partitions.LEFT_OUT) {
        read(call, model.move(calls.get(call)));
      }
    }
  }

  private void read(int call, @Nullable Move move) {
    switch (move) {
      case Move.Read m -> setValue(call, Type.READ, m.value());
      case Move.Write m -> setValue(call, Type.WRITE, m.value());
      case Move.Cas m -> setMove(call, Type.CAS, m);
      case Move.Put m -> setValue(call, Type.PUT, m.value());
      case Move.Take m -> setValue(call, Type.TAKE, m.value());
      case Move.TakeUnknown m -> setMove(call, Type.TAKE_UNKNOWN, m);
      case Move.FindEmpty m -> setMove(call, Type.FIND_EMPTY, m);
      case Move.Add m -> setValue(call, Type.ADD, m.element());
      case Move.Touch m -> setValue(call, Type.TOUCH, m.element());
      case Move.ReadSet m -> setMove(call, Type.READ_SET, m);
      case Move.Append m -> setValue(call, Type.APPEND, m.value());
      case Move.ReadLog m -> setMove(call, Type.READ_LOG, m);
      case null -> setMove(call, Type.OTHER, null);
    }
  }

  private void setValue(int call, Type type, @Nullable Object value) {
    entries[call] = (long) Objects.hashCode(value) << Integer.SIZE | type.ordinal();
    contents[call] = value;
  }

  private void setMove(int call, Type type, @Nullable Move move) {
    entries[call] = type.ordinal();
    contents[call] = move;
  }

  /** The moves of one partition's operations, with their values numbered; the initial one is 0. */
  final class Part {
    final Numbering numbering;
    private final long[] entryOf;
    private final @Nullable Object[] contentOf;
    private final int[] valueOf;

    Part(History history, int[] ids, @Nullable Object initial) {
      numbering = new Numbering(ids.length / 2);
      entryOf = new long[ids.length];
      contentOf = new Object[ids.length];
      valueOf = new int[ids.length];
      // A loop of its own lets the processor overlap these scattered loads.
      for (int op = 0; op < ids.length; op++) {
        int call = history.callOf(ids[op]);
        entryOf[op] = entries[call];
        contentOf[op] = contents[call];
      }
      numbering.of(initial, Objects.hashCode(initial));
      for (int op = 0; op < ids.length; op++) {
        valueOf[op] = number(op);
      }
    }

    private int number(int op) {
      return switch (type(op)) {
        case READ, WRITE, PUT, TAKE, ADD, TOUCH, APPEND ->
            numbering.of(contentOf[op], (int) (entryOf[op] >>> Integer.SIZE));
        case CAS -> {
          int written = numbering.of(cas(op).to(), Objects.hashCode(cas(op).to()));
          numbering.of(cas(op).from(), Objects.hashCode(cas(op).from()));
          yield written;
        }
        case TAKE_UNKNOWN, FIND_EMPTY, READ_SET, READ_LOG, OTHER -> NO_VALUE;
      };
    }

    private Move.Cas cas(int op) {
      return (Move.Cas) Objects.requireNonNull(contentOf[op]);
    }

    Type type(int op) {
      return TYPES[(int) entryOf[op]];
    }

    /** What the operation writes or, failing that, reads. */
    int value(int op) {
      return valueOf[op];
    }

    /** The value that a cas expects. */
    int seen(int op) {
      return numbering.find(cas(op).from());
    }

    /** The move of an operation that has no single value; else null. */
    @Nullable Move move(int op) {
      return contentOf[op] instanceof Move move ? move : null;
    }
  }
}
