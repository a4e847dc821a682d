package io.quorate.fabric.switchapp;

import java.util.ArrayDeque;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The pieces of one table that other pieces ask for by a key, and how many do. */
final class SharedPieces {

  private final class Shared implements Part {
    private final String key;
    private final Piece piece;
    private int users;

    Shared(String key, Piece piece) {
      this.key = key;
      this.piece = piece;
    }

    @Override
    public void release() {
      if (--users == 0) {
        unused.add(this);
      }
    }

    /** {@link SharedPieces#visit} does it once for all users. */
    @Override
    public void visit(Consumer<Contents.Slot> visitor) {}
  }

  private final SortedMap<String, Shared> byKey = new TreeMap<>();

  /** They last until {@link #sweep}, because a user that runs again usually asks again. */
  private final ArrayDeque<Shared> unused = new ArrayDeque<>();

  /** Runs the piece if it is new. The user must release the result. */
  Part use(String key, Supplier<Piece> piece) {
    Shared shared = byKey.get(key);
    if (shared == null) {
      shared = new Shared(key, piece.get());
      byKey.put(key, shared);
      shared.piece.refresh();
    }
    shared.users++;
    return shared;
  }

  /** Releases the pieces that have no users. */
  void sweep() {
    for (Shared each = unused.poll(); each != null; each = unused.poll()) {
      if (each.users == 0 && byKey.remove(each.key, each)) {
        each.piece.release();
      }
    }
  }

  void visit(Consumer<Contents.Slot> visitor) {
    byKey.values().forEach(each -> each.piece.visit(visitor));
  }
}
