package io.quorate.sim.bpf;

import io.quorate.fabric.fastpath.Bytecode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;

/**
 * One run of BPF instructions (RFC 9669), which may stop after any of them and go on later. An
 * instruction that clang does not emit for our program throws, and so does a stray address.
 */
final class Interpreter {

  /** The kernel's functions, by number. Their arguments are in the registers 1 to 5. */
  interface Helpers {
    long call(int number, long[] registers);
  }

  /** An address has its region in the upper half. */
  private static final long STACK = 1L << 32;

  private static final long CONTEXT = 2L << 32;
  private static final int STACK_BYTES = 512;
  private static final int CALLS_MAX = 8;
  private static final long LOW = 0xffff_ffffL;

  // Classes of instructions, the bit for a source register, and single opcodes.
  private static final int LOAD = 1;
  private static final int STORE = 3;
  private static final int ALU32 = 4;
  private static final int JUMP = 5;
  private static final int JUMP32 = 6;
  private static final int ALU = 7;
  private static final int FROM_REGISTER = 8;
  private static final int CALL = 0x85;
  private static final int EXIT = 0x95;
  private static final int ATOMIC = 0xdb;
  private static final int TO_BIG_ENDIAN = 0xdc;
  private static final int ADD = 0;
  private static final int EXCHANGE = 0xe1;
  private static final int COMPARE_AND_EXCHANGE = 0xf1;

  private final long[] code;
  private final ByteBuffer memory;
  private final Helpers helpers;
  private final ByteBuffer context;
  private final ByteBuffer stack = ByteBuffer.allocate(STACK_BYTES).order(ByteOrder.LITTLE_ENDIAN);

  /** For each call that has not returned: the registers 6 to 9, and where it was made. */
  private final long[] callers = new long[5 * CALLS_MAX];

  private int calls;
  private final long[] registers = new long[11];
  private int next;

  /** {@code memory} lies at {@link Bytecode#MEMORY}. */
  Interpreter(long[] code, ByteBuffer memory, ByteBuffer context, Helpers helpers) {
    this.code = code;
    this.memory = memory;
    this.helpers = helpers;
    this.context = context;
    registers[1] = CONTEXT;
    registers[10] = STACK + STACK_BYTES;
  }

  /** Executes at most so many instructions, and returns true if the run has ended. */
  boolean run(int instructions) {
    for (int left = instructions; left > 0; left--) {
      long word = code[next];
      int opcode = (int) word & 0xff;
      int to = (int) word >> 8 & 15;
      int from = (int) word >> 12 & 15;
      int offset = (short) (word >> 16);
      int constant = (int) (word >> 32);
      switch (opcode) {
        case EXIT -> {
          if (calls == 0) {
            return true;
          }
          leave();
        }
        case CALL -> {
          if (from == 0) {
            registers[0] = helpers.call(constant, registers);
          } else {
            enter(constant);
          }
        }
        case Bytecode.LOAD_WIDE -> registers[to] = Bytecode.constant(code, next++);
        case TO_BIG_ENDIAN -> registers[to] = Long.reverseBytes(registers[to]) >>> (64 - constant);
        case ATOMIC -> exchange(constant, registers[to] + offset, from);
        default -> execute(opcode, to, registers[from], offset, constant);
      }
      next++;
    }
    return false;
  }

  /** Each function has an equal part of the stack. */
  private void enter(int distance) {
    System.arraycopy(registers, 6, callers, 5 * calls, 4);
    callers[5 * calls++ + 4] = next;
    registers[10] -= STACK_BYTES / CALLS_MAX;
    next += distance;
  }

  private void leave() {
    next = (int) callers[5 * --calls + 4];
    System.arraycopy(callers, 5 * calls, registers, 6, 4);
    registers[10] += STACK_BYTES / CALLS_MAX;
  }

  private void execute(int opcode, int to, long source, int offset, int constant) {
    long left = registers[to];
    long right = (opcode & FROM_REGISTER) == 0 ? constant : source;
    switch (opcode & 7) {
      case LOAD -> registers[to] = load(opcode, source + offset);
      case STORE -> store(opcode, left + offset, source);
      case ALU -> registers[to] = compute(opcode, left, right, 63);
      case ALU32 -> registers[to] = compute(opcode, left & LOW, right, 31) & LOW;
      case JUMP -> next += holds(opcode, left, right) ? offset : 0;
      case JUMP32 -> next += holds(opcode, left << 32, right << 32) ? offset : 0;
      default -> throw unknown();
    }
  }

  private long compute(int opcode, long left, long right, int shiftMask) {
    return switch (opcode >> 4) {
      case 0x0 -> left + right;
      case 0x1 -> left - right;
      case 0x2 -> left * right;
      case 0x4 -> left | right;
      case 0x5 -> left & right;
      case 0x6 -> left << (right & shiftMask);
      case 0x7 -> left >>> (right & shiftMask);
      case 0xa -> left ^ right;
      case 0xb -> right;
      default -> throw unknown();
    };
  }

  /** Numbers of 32 bits keep both orders when their sign is extended. */
  private boolean holds(int opcode, long left, long right) {
    int order = Long.compareUnsigned(left, right);
    return switch (opcode >> 4) {
      case 0x0 -> true;
      case 0x1 -> order == 0;
      case 0x2 -> order > 0;
      case 0x3 -> order >= 0;
      case 0x5 -> order != 0;
      case 0x6 -> left > right;
      case 0xa -> order < 0;
      case 0xb -> order <= 0;
      case 0xc -> left < right;
      default -> throw unknown();
    };
  }

  private long load(int opcode, long address) {
    ByteBuffer region = region(address);
    return switch (opcode) {
      case 0x61 -> region.getInt((int) address) & LOW;
      case 0x69 -> region.getChar((int) address);
      case 0x71 -> region.get((int) address) & 0xff;
      case 0x79 -> region.getLong((int) address);
      default -> throw unknown();
    };
  }

  private void store(int opcode, long address, long value) {
    ByteBuffer region = region(address);
    switch (opcode) {
      case 0x63 -> region.putInt((int) address, (int) value);
      case 0x6b -> region.putShort((int) address, (short) value);
      case 0x73 -> region.put((int) address, (byte) value);
      case 0x7b -> region.putLong((int) address, value);
      default -> throw unknown();
    }
  }

  private void exchange(int operation, long address, int from) {
    long old = region(address).getLong((int) address);
    if (operation == ADD) {
      region(address).putLong((int) address, old + registers[from]);
      return;
    } else if (operation != EXCHANGE && operation != COMPARE_AND_EXCHANGE) {
      throw unknown();
    }
    if (operation == EXCHANGE || old == registers[0]) {
      region(address).putLong((int) address, registers[from]);
    }
    registers[operation == EXCHANGE ? from : 0] = old;
  }

  /** The lower half of the address is an index into the result. */
  ByteBuffer region(long address) {
    long start = address & ~LOW;
    if (start != Bytecode.MEMORY && start != STACK && start != CONTEXT) {
      throw new IllegalStateException(
          String.format(Locale.ROOT, "instruction %s uses address %x", next, address));
    }
    return start == Bytecode.MEMORY ? memory : start == STACK ? stack : context;
  }

  private IllegalStateException unknown() {
    return new IllegalStateException(
        String.format(Locale.ROOT, "instruction %s is unknown: %x", next, code[next]));
  }
}
