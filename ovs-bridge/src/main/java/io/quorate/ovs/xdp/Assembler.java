package io.quorate.ovs.xdp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Assembles the BPF instructions (RFC 9669) that the cache needs, for little-endian machines. */
final class Assembler {

  /** R0 is a result, R1 to R5 are arguments, R6 to R9 survive calls, STACK is the stack's end. */
  enum Register {
    R0(0),
    R1(1),
    R2(2),
    R6(6),
    R7(7),
    R8(8),
    R9(9),
    STACK(10);

    private final int number;

    Register(int number) {
      this.number = number;
    }
  }

  /** The width of a memory access. */
  enum Width {
    U8(0x10),
    U16(0x08),
    U32(0x00),
    U64(0x18);

    private final int code;

    Width(int code) {
      this.code = code;
    }
  }

  /** The condition of a jump; numbers are unsigned. */
  enum Relation {
    EQUAL(0x15),
    NOT_EQUAL(0x55),
    ABOVE(0x25),
    BELOW(0xa5),
    HAS_BITS(0x45);

    private final int code;

    Relation(int code) {
      this.code = code;
    }
  }

  /** Set in an operation whose operand is a register instead of a constant. */
  private static final int BY_REGISTER = 0x08;

  static final int MAP_DESCRIPTOR = 1;
  static final int MAP_VALUE = 2;

  private final List<Long> code = new ArrayList<>();
  private final Map<String, Integer> labels = new HashMap<>();
  private final Map<Integer, String> jumps = new HashMap<>();

  void move(Register to, int value) {
    emit(0xb7, to, 0, 0, value);
  }

  void move(Register to, Register from) {
    emit(0xb7 | BY_REGISTER, to, from.number, 0, 0);
  }

  void add(Register to, int value) {
    emit(0x07, to, 0, 0, value);
  }

  void subtract(Register to, Register from) {
    emit(0x17 | BY_REGISTER, to, from.number, 0, 0);
  }

  void load(Width width, Register to, Register base, int offset) {
    emit(0x61 | width.code, to, base.number, offset, 0);
  }

  /** Loads a 16-bit field of a header as a number. */
  void loadBigEndian(Register to, Register base, int offset) {
    load(Width.U16, to, base, offset);
    emit(0xdc, to, 0, 0, Short.SIZE);
  }

  void store(Width width, Register base, int offset, Register from) {
    emit(0x63 | width.code, base, from.number, offset, 0);
  }

  void store(Width width, Register base, int offset, int value) {
    emit(0x62 | width.code, base, 0, offset, value);
  }

  void addAtomically(Register base, int offset, Register from) {
    emit(0xc3 | Width.U64.code, base, from.number, offset, 0);
  }

  /** Loads a map, as the argument of a helper. */
  void loadMap(Register to, int descriptor) {
    emit(0x18, to, MAP_DESCRIPTOR, 0, descriptor);
    code.add(0L);
  }

  /** Loads the address of the first element of an array. */
  void loadVariable(Register to, int descriptor) {
    emit(0x18, to, MAP_VALUE, 0, descriptor);
    code.add(0L);
  }

  void jumpIf(Register left, Relation relation, int right, String label) {
    jumps.put(code.size(), label);
    emit(relation.code, left, 0, 0, right);
  }

  void jumpIf(Register left, Relation relation, Register right, String label) {
    jumps.put(code.size(), label);
    emit(relation.code | BY_REGISTER, left, right.number, 0, 0);
  }

  /** Calls a helper function by its number in linux/bpf.h. */
  void call(int helper) {
    emit(0x85, Register.R0, 0, 0, helper);
  }

  /** Returns R0. */
  void exit() {
    emit(0x95, Register.R0, 0, 0, 0);
  }

  void label(String name) {
    Integer earlier = labels.put(name, code.size());
    assert earlier == null : name;
  }

  private void emit(int operation, Register destination, int source, int offset, int constant) {
    code.add(
        operation
            | (long) destination.number << 8
            | (long) source << 12
            | offsetBits(offset)
            | (long) constant << 32);
  }

  private static long offsetBits(int offset) {
    return (offset & 0xffffL) << 16;
  }

  long[] instructions() {
    long[] all = code.stream().mapToLong(Long::longValue).toArray();
    jumps.forEach((at, label) ->
        all[at] |= offsetBits(Objects.requireNonNull(labels.get(label), label) - at - 1));
    return all;
  }
}
