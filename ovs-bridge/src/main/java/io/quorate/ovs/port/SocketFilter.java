package io.quorate.ovs.port;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/** Assembles a classic BPF program (linux/filter.h) and attaches it to a socket. */
final class SocketFilter {
  // linux/bpf_common.h
  static final int LOAD_WORD = 0x20;
  static final int LOAD_SHORT = 0x28;
  static final int LOAD_BYTE = 0x30;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int JUMP_IF_SET = 0x45;
  private static final int RETURN = 0x06;
  private static final int SO_ATTACH_FILTER = 26;
  private static final int INSTRUCTION_BYTES = 8;

  private record Instruction(int code, int ifTrue, int ifFalse, int operand) {}

  private final List<Instruction> instructions = new ArrayList<>();

  SocketFilter load(int code, int offset) {
    return add(new Instruction(code, 0, 0, offset));
  }

  /** Compares what was loaded last, and skips so many instructions in either case. */
  SocketFilter compare(int value, int skipIfEqual, int skipOtherwise) {
    return add(new Instruction(JUMP_IF_EQUAL, skipIfEqual, skipOtherwise, value));
  }

  /** The same for whether any of these bits is set. */
  SocketFilter testBits(int bits, int skipIfSet, int skipOtherwise) {
    return add(new Instruction(JUMP_IF_SET, skipIfSet, skipOtherwise, bits));
  }

  SocketFilter accept() {
    return add(new Instruction(RETURN, 0, 0, -1));
  }

  SocketFilter reject() {
    return add(new Instruction(RETURN, 0, 0, 0));
  }

  private SocketFilter add(Instruction instruction) {
    instructions.add(instruction);
    return this;
  }

  /** {@code doing} and {@code remedy} make up the message if the kernel refuses the program. */
  void attach(PacketSocket socket, String doing, String remedy) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment program = arena.allocate((long) instructions.size() * INSTRUCTION_BYTES, 8);
      long at = 0;
      for (Instruction each : instructions) {
        program.set(Native.SHORT, at, (short) each.code);
        program.set(ValueLayout.JAVA_BYTE, at + 2, (byte) each.ifTrue);
        program.set(ValueLayout.JAVA_BYTE, at + 3, (byte) each.ifFalse);
        program.set(Native.INT, at + 4, each.operand);
        at += INSTRUCTION_BYTES;
      }
      MemorySegment header = arena.allocate(16, 8);
      header.set(Native.SHORT, 0, (short) instructions.size());
      header.set(Native.LONG, 8, program.address());
      socket.demandSet(PacketSocket.SOL_SOCKET, SO_ATTACH_FILTER, header, doing, remedy);
    }
  }
}
