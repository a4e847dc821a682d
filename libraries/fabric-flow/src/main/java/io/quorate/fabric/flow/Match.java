package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.Arrays;

/**
 * The conditions of a flow entry: for each field, the bits that matter and their values. Immutable.
 */
public final class Match {
  /** Every frame. */
  public static final Match ANY = new Match(new long[FlowKey.WORDS], new long[FlowKey.WORDS]);

  final long[] values;
  final long[] masks;

  /** 0 until it is first needed. Threads that race compute the same. */
  private int hash;

  private Match(long[] values, long[] masks) {
    this.values = values;
    this.masks = masks;
  }

  /** This match, and the whole field has the value. */
  public Match with(Field field, long value) {
    return with(field, value, field.ones());
  }

  /**
   * This match, and the field has the value in the bits of the mask. An earlier condition on those
   * bits is replaced.
   */
  public Match with(Field field, long value, long mask) {
    long[] newValues = values.clone();
    long[] newMasks = masks.clone();
    long place = (mask & field.ones()) << field.shift;
    newValues[field.word] = (newValues[field.word] & ~place) | (value << field.shift & place);
    newMasks[field.word] |= place;
    return new Match(newValues, newMasks);
  }

  /**
   * This match, and the field has the value in the bits of the mask; for fields of any width. An
   * earlier condition on those bits is replaced.
   */
  public Match with(Field field, Bits128 value, Bits128 mask) {
    if (!field.isWide()) {
      return with(field, value.low(), mask.low());
    }
    long[] newValues = values.clone();
    long[] newMasks = masks.clone();
    put(newValues, field.word, value.and(mask).or(wideValue(field).and(mask.not())));
    put(newMasks, field.word, wideMask(field).or(mask));
    return new Match(newValues, newMasks);
  }

  /** The conditions of both matches; where both ask for a bit, that of the other one. */
  public Match and(Match other) {
    long[] newValues = new long[values.length];
    long[] newMasks = new long[masks.length];
    for (int i = 0; i < newValues.length; i++) {
      newValues[i] = (values[i] & ~other.masks[i]) | other.values[i];
      newMasks[i] = masks[i] | other.masks[i];
    }
    return new Match(newValues, newMasks);
  }

  private static void put(long[] words, int at, Bits128 bits) {
    words[at] = bits.high();
    words[at + 1] = bits.low();
  }

  /** The required value, zero in the bits that do not matter; for fields of any width. */
  public Bits128 wideValue(Field field) {
    return field.isWide()
        ? new Bits128(values[field.word], values[field.word + 1])
        : Bits128.of(value(field));
  }

  /** The bits of the field that matter; for fields of any width. */
  public Bits128 wideMask(Field field) {
    return field.isWide()
        ? new Bits128(masks[field.word], masks[field.word + 1])
        : Bits128.of(mask(field));
  }

  /** This match, but the bits of the mask no longer matter. */
  Match without(Field field, long mask) {
    long[] newValues = values.clone();
    long[] newMasks = masks.clone();
    long place = (mask & field.ones()) << field.shift;
    newValues[field.word] &= ~place;
    newMasks[field.word] &= ~place;
    return new Match(newValues, newMasks);
  }

  /** The required value, zero in the bits that do not matter; the field has at most 64 bits. */
  public long value(Field field) {
    return values[field.word] >>> field.shift & field.ones();
  }

  /** The bits of the field that matter; it has at most 64 bits. */
  public long mask(Field field) {
    return masks[field.word] >>> field.shift & field.ones();
  }

  /** True if any bit of the field matters. */
  public boolean has(Field field) {
    return field.isWide() ? (masks[field.word] | masks[field.word + 1]) != 0 : mask(field) != 0;
  }

  /** True if the whole field must have this value. */
  boolean isExactly(Field field, long value) {
    return mask(field) == field.ones() && value(field) == value;
  }

  /** True if every frame that fits this match has the fields that depend on the prerequisite. */
  boolean implies(Prerequisite prerequisite) {
    long valid = ConnectionState.TRACKED | ConnectionState.INVALID;
    boolean validConnection =
        (mask(Field.CT_STATE) & valid) == valid
            && (value(Field.CT_STATE) & valid) == ConnectionState.TRACKED;
    return prerequisite.holds(this::value)
        || (prerequisite == Prerequisite.CONNECTION && validConnection);
  }

  /**
   * True if every frame that fits this match fits the other too (the test of a non-strict delete).
   */
  public boolean isWithin(Match other) {
    for (int i = 0; i < FlowKey.WORDS; i++) {
      boolean finer = (masks[i] & other.masks[i]) == other.masks[i];
      if (!finer || ((values[i] ^ other.values[i]) & other.masks[i]) != 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Match that
        && Arrays.equals(values, that.values)
        && Arrays.equals(masks, that.masks);
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = 31 * Arrays.hashCode(values) + Arrays.hashCode(masks);
      hash = known;
    }
    return known;
  }

  /** In ovs-ofctl syntax, numbers only; empty for {@link #ANY}. */
  @Override
  public String toString() {
    return MatchText.of(this, Names.NONE);
  }
}
