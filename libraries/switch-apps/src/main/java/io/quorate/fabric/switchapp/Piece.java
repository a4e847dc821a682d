package io.quorate.fabric.switchapp;

import io.quorate.base.file.BadFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Code that fills a part of a table, and what it added when it last ran. */
final class Piece extends Dependencies.Computation implements Part {

  /** A piece for each item of a set. */
  private final class Each<T> extends Dependencies.Computation implements Part {
    private final Items<T> items;
    private final Consumer<T> entries;
    private final Map<T, Piece> pieces = new LinkedHashMap<>();
    private final Set<T> changed = new LinkedHashSet<>();

    Each(Items<T> items, Consumer<T> entries) {
      super(Piece.this.rank + 1);
      this.items = items;
      this.entries = entries;
    }

    void start() {
      dependencies.run(this, () -> dependencies.read(items.input()));
      items.all().get().forEach(this::add);
    }

    private void add(T item) {
      Piece piece = new Piece(dependencies, table, rank + 1, () -> entries.accept(item));
      pieces.put(item, piece);
      piece.refresh();
    }

    @Override
    Dependencies.Computation affectedBy(@Nullable Object item) {
      changed.add(items.type().cast(item));
      return table.runAgain(this);
    }

    @Override
    void refresh() {
      for (T item : changed) {
        Piece piece = pieces.get(item);
        boolean present = items.contains().test(item);
        if (present && piece == null) {
          add(item);
        } else if (!present && piece != null) {
          pieces.remove(item);
          piece.release();
        }
      }
      changed.clear();
    }

    @Override
    public void release() {
      dependencies.forget(this);
      pieces.values().forEach(Piece::release);
    }

    @Override
    public void visit(Consumer<Contents.Slot> visitor) {
      items
          .all()
          .get()
          .map(pieces::get)
          .filter(Objects::nonNull)
          .forEach(piece -> piece.visit(visitor));
    }
  }

  private final Dependencies dependencies;
  private final AppTable table;
  private final Runnable entries;
  private final List<Part> parts = new ArrayList<>(2);

  Piece(Dependencies dependencies, AppTable table, int rank, Runnable entries) {
    super(rank);
    this.dependencies = dependencies;
    this.table = table;
    this.entries = entries;
  }

  void add(Contents.Slot slot) {
    parts.add(slot);
  }

  void addPiece(Runnable inner) {
    Piece piece = new Piece(dependencies, table, rank + 1, inner);
    parts.add(piece);
    piece.refresh();
  }

  void addSharedPiece(String key, Runnable inner) {
    parts.add(table.sharedPieces().use(key, () -> new Piece(dependencies, table, rank + 1, inner)));
  }

  <T> void addPieces(Items<T> items, Consumer<T> inner) {
    Each<T> each = new Each<>(items, inner);
    parts.add(each);
    each.start();
  }

  @Override
  Dependencies.Computation affectedBy(@Nullable Object item) {
    return table.runAgain(this);
  }

  /** A failure stays with this piece, so that it ends when this piece's inputs change. */
  @Override
  void refresh() {
    release();
    try {
      dependencies.run(this, () -> table.fill(this, entries));
    } catch (BadFile e) {
      table.failed(this, e);
    }
  }

  @Override
  public void release() {
    dependencies.forget(this);
    parts.forEach(Part::release);
    parts.clear();
    table.released(this);
  }

  @Override
  public void visit(Consumer<Contents.Slot> visitor) {
    parts.forEach(part -> part.visit(visitor));
  }
}
