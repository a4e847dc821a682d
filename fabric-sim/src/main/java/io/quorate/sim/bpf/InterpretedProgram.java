package io.quorate.sim.bpf;

import io.quorate.fabric.fastpath.Bytecode;
import io.quorate.fabric.fastpath.LoadedProgram;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The fast path's program with its maps, and the kernel's functions as bpf-helpers(7) has them. */
public final class InterpretedProgram implements LoadedProgram {

  private static final long[] CODE = Bytecode.read();

  private static final int XDP_ADJUST_TAIL = 65;
  private static final int RINGBUF_OUTPUT = 130;
  private static final int XDP_GET_BUFF_LEN = 188;
  private static final int XDP_LOAD_BYTES = 189;
  private static final int XDP_STORE_BYTES = 190;
  private static final int XDP_PASS = 2;
  private static final int XDP_TX = 3;
  private static final int EINVAL = 22;

  private final ByteBuffer memory =
      ByteBuffer.allocate(Bytecode.MEMORY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final ArrayDeque<byte[]> journal = new ArrayDeque<>();
  private final Runnable awaited;
  private final boolean savesTime;

  /** {@code awaited} must let the run proceed that is inside the gate. */
  public InterpretedProgram(Runnable awaited, boolean savesTime) {
    this.awaited = awaited;
    this.savesTime = savesTime;
  }

  @Override
  public boolean savesTime() {
    return savesTime;
  }

  /** A run on a tagged frame, which it may change, and lengthen to {@code bytesMax}. */
  public Run begin(byte[] frame, int bytesMax) {
    return new Run(frame, bytesMax);
  }

  @Override
  public ByteBuffer memory() {
    return memory;
  }

  @Override
  public boolean moveGate(long from, long to) {
    boolean moves = memory.getLong(GATE) == from;
    if (moves) {
      memory.putLong(GATE, to);
    }
    return moves;
  }

  @Override
  public void awaitRun() {
    awaited.run();
  }

  @Override
  public byte @Nullable [] nextEntry() {
    return journal.poll();
  }

  /** The program at work on one frame. */
  public final class Run {
    private final Interpreter interpreter = new Interpreter(CODE, memory, this::call);
    private final int bytesMax;
    private byte[] frame;
    private boolean hasJournaled;

    private Run(byte[] frame, int bytesMax) {
      this.frame = frame;
      this.bytesMax = bytesMax;
    }

    /** Executes at most so many instructions, and returns true if the run has ended. */
    public boolean proceed(int instructions) {
      return interpreter.run(instructions);
    }

    /** True once the process can see the run's entry; the frame is the answer by then. */
    public boolean hasJournaled() {
      return hasJournaled;
    }

    /** At the end: true if the frame goes back into the switch, and not to the process. */
    public boolean sends() {
      return switch (interpreter.result()) {
        case XDP_TX -> true;
        case XDP_PASS -> false;
        default -> throw new IllegalStateException("the program has dropped a frame");
      };
    }

    public byte[] frame() {
      return frame;
    }

    private long call(int number, long[] registers) {
      return switch (number) {
        case XDP_GET_BUFF_LEN -> frame.length;
        case XDP_ADJUST_TAIL -> resize(frame.length + (int) registers[2]);
        case XDP_LOAD_BYTES, XDP_STORE_BYTES ->
            copy(number == XDP_LOAD_BYTES, (int) registers[2], registers[3], (int) registers[4]);
        case RINGBUF_OUTPUT -> output(registers[2], new byte[(int) registers[3]]);
        default -> throw new IllegalStateException("helper " + number + " is unknown");
      };
    }

    private int resize(int bytes) {
      if (bytes > bytesMax) {
        return -EINVAL;
      }
      frame = Arrays.copyOf(frame, bytes);
      return 0;
    }

    private int copy(boolean fromFrame, int at, long address, int bytes) {
      if (at + bytes > frame.length) {
        return -EINVAL;
      }
      if (fromFrame) {
        interpreter.region(address).put((int) address, frame, at, bytes);
      } else {
        interpreter.region(address).get((int) address, frame, at, bytes);
      }
      return 0;
    }

    private int output(long address, byte[] entry) {
      interpreter.region(address).get((int) address, entry);
      journal.add(entry);
      hasJournaled = true;
      return 0;
    }
  }
}
