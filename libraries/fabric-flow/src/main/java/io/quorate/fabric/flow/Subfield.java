package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;

/**
 * Some adjacent bits of a field, written {@code FIELD[from..to]}.
 *
 * @param field the field
 * @param from lowest bit, from 0
 * @param bits how many, from 1
 */
public record Subfield(Field field, int from, int bits) {

  /** The whole field. */
  static Subfield of(Field field) {
    return new Subfield(field, 0, field.bits);
  }

  boolean isWhole() {
    return bits == field.bits;
  }

  /** Ones in the subfield's place within its field, which has at most 64 bits. */
  long mask() {
    return Field.ones(bits) << from & field.ones();
  }

  /** Ones in the subfield's place within its field. */
  Bits128 wideMask() {
    return Bits128.ones(bits).shiftLeft(from).and(field.allOnes());
  }

  /** The action that writes a value into these bits. */
  public Action write(Bits128 value) {
    Bits128 placed = value.shiftLeft(from).and(wideMask());
    return field.isWide()
        ? new Action.SetWideField(field, placed, wideMask())
        : new Action.SetField(field, placed.low(), mask());
  }
}
