package io.quorate.fabric.export;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one data record, by their element. It points into the datagram, and is used again
 * for the next record. Of an element that occurs twice, the first counts.
 */
@SuppressWarnings("EnumOrdinal") // The ordinals never leave this class.
final class IpfixRecord {
  /** The number of a field that the record does not have. */
  static final long ABSENT = -1;

  private static final int ELEMENTS = Element.values().length;
  private static final int SELECTORS_MAX = 16;

  /** Position and length of each element's value, then those of the reverse direction; or zero. */
  private final long[] places = new long[2 * ELEMENTS];

  private final List<Long> selectors = new ArrayList<>();
  private Cursor set = Cursor.empty();
  private List<IpfixTemplate.Field> fields = List.of();
  private int start;
  private int end;

  /** Reads the next record of a set; returns how many fields had an impossible length. */
  int read(IpfixTemplate template, Cursor in) {
    Arrays.fill(places, 0);
    selectors.clear();
    set = in;
    fields = template.fields();
    start = in.skip(0);
    int unreadable = 0;
    for (IpfixTemplate.Field field : fields) {
      int bytes = IpfixTemplate.length(field, in);
      int from = in.skip(bytes);
      Element element = field.element();
      if (element == null || bytes == 0) {
        continue;
      }
      if (!element.fits(bytes)) {
        unreadable++;
        continue;
      }
      int slot = slot(element, field.reverse());
      places[slot] = places[slot] == 0 ? (long) from << 32 | bytes : places[slot];
      if (element == Element.SELECTOR && template.isOptions() && selectors.size() < SELECTORS_MAX) {
        selectors.add(in.passed(from, bytes).number(bytes) & Long.MAX_VALUE);
      }
    }
    end = in.skip(0);
    return unreadable;
  }

  private static int slot(Element element, boolean reverse) {
    return element.ordinal() + (reverse ? ELEMENTS : 0);
  }

  boolean has(Element element) {
    return places[slot(element, false)] != 0;
  }

  @Nullable Cursor value(Element element) {
    long place = places[slot(element, false)];
    return place == 0 ? null : set.passed((int) (place >>> 32), (int) place);
  }

  long number(Element element) {
    return number(element, false);
  }

  /** The low 63 bits of an unsigned integer, or {@link #ABSENT}. */
  long number(Element element, boolean reverse) {
    long place = places[slot(element, reverse)];
    return place == 0
        ? ABSENT
        : set.passed((int) (place >>> 32), (int) place).number((int) place) & Long.MAX_VALUE;
  }

  /** The first of these that is not zero; else the first that the record has; else null. */
  @Nullable Element choose(List<Element> elements, boolean reverse) {
    Element zero = null;
    for (Element each : elements) {
      long value = number(each, reverse);
      if (value > 0) {
        return each;
      }
      zero = zero == null && value == 0 ? each : zero;
    }
    return zero;
  }

  /** The number of the element that {@link #choose} finds, or {@link #ABSENT}. */
  long number(List<Element> elements, boolean reverse) {
    Element chosen = choose(elements, reverse);
    return chosen == null ? ABSENT : number(chosen, reverse);
  }

  /** A hash of all values of an element, which is not negative; or {@link #ABSENT}. */
  long hash(Element element) {
    if (!has(element)) {
      return ABSENT;
    }
    long hash = 0;
    Cursor in = set.passed(start, end - start);
    for (IpfixTemplate.Field field : fields) {
      Cursor value = in.slice(IpfixTemplate.length(field, in));
      while (field.element() == element && !field.reverse() && value.remaining() > 0) {
        hash = (hash + value.u8() + 1) * 0x9e3779b97f4a7c15L;
      }
    }
    return hash & Long.MAX_VALUE;
  }

  /** All selectors that an options record names, in their order. */
  List<Long> selectors() {
    return List.copyOf(selectors);
  }
}
