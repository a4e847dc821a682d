package io.quorate.check.collect;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Numbers distinct values from 0 in the order in which they come, without an object for each. */
public final class Numbering {
  public static final int ABSENT = -1;

  private final List<@Nullable Object> values;

  /** Open addressing: a value's hash above its number plus one, or zero. At most half are used. */
  private long[] cells;

  public Numbering() {
    this(8);
  }

  /** With room for about so many values. */
  public Numbering(int expected) {
    int room = 2 * Integer.highestOneBit(Math.clamp(expected, 2, 1 << 16));
    values = new ArrayList<>(room);
    cells = new long[2 * room];
  }

  /**
   * Returns the value's number, assigning one if the value is new.
   *
   * @param hash its {@code hashCode}, which the caller may have at hand without loading the value
   */
  public int of(@Nullable Object value, int hash) {
    int cell = cell(value, hash);
    if (cells[cell] != 0) {
      return (int) cells[cell] - 1;
    }
    values.add(value);
    cells[cell] = (long) hash << Integer.SIZE | values.size();
    if (2 * values.size() > cells.length) {
      grow();
    }
    return values.size() - 1;
  }

  /** The value's number, or {@link #ABSENT}. */
  public int find(@Nullable Object value) {
    return (int) cells[cell(value, Objects.hashCode(value))] - 1;
  }

  /** The values by their numbers; not a copy. */
  public List<@Nullable Object> values() {
    return values;
  }

  /** The cell that has the value, or else the empty one where it belongs. */
  private int cell(@Nullable Object value, int hash) {
    int cell = home(hash);
    for (long entry = cells[cell]; entry != 0; entry = cells[cell]) {
      if ((int) (entry >>> Integer.SIZE) == hash
          && Objects.equals(values.get((int) entry - 1), value)) {
        break;
      }
      cell = (cell + 1) & (cells.length - 1);
    }
    return cell;
  }

  private int home(int hash) {
    return (hash * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(cells.length - 1);
  }

  private void grow() {
    long[] old = cells;
    cells = new long[2 * old.length];
    for (long entry : old) {
      if (entry != 0) {
        int cell = home((int) (entry >>> Integer.SIZE));
        while (cells[cell] != 0) {
          cell = (cell + 1) & (cells.length - 1);
        }
        cells[cell] = entry;
      }
    }
  }
}
