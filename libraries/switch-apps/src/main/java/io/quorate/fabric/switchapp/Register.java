package io.quorate.fabric.switchapp;

/** A 32-bit register that belongs to one app. It is 0 when a packet enters the switch. */
public record Register(int number) {

  /** The match for packets whose register has this value. */
  public String is(int value) {
    return this + "=" + Integer.toUnsignedString(value);
  }

  /** The action that writes the value. */
  public String set(int value) {
    return "set_field:" + Integer.toUnsignedString(value) + "->" + this;
  }

  @Override
  public String toString() {
    return "reg" + number;
  }
}
