package io.quorate.sim.bpf;

import io.quorate.fabric.fastpath.Bytecode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** One run of the fast path's program, with the kernel's functions as bpf-helpers(7) has them. */
public final class InterpretedProgram {

  /** What a run finds of its machine. */
  public interface Kernel {

    long clockNs();

    /**
     * Sends a frame into an interface, or out of it; false if the frame is lost.
     *
     * @param longestBytes the longest frame that its buffer has held in this run
     */
    boolean send(int interfaceIndex, boolean isIngress, byte[] frame, int longestBytes);
  }

  private static final long[] ON_PORT = linked(0);
  private static final long[] ON_HOST = linked(1);

  private static final int KTIME_GET_NS = 5;
  private static final int GET_SMP_PROCESSOR_ID = 8;
  private static final int SKB_STORE_BYTES = 9;
  private static final int CLONE_REDIRECT = 13;
  private static final int SKB_VLAN_POP = 19;
  private static final int SKB_LOAD_BYTES = 26;
  private static final int SKB_CHANGE_TAIL = 38;
  private static final int GET_SOCKET_COOKIE = 46;
  private static final int RINGBUF_OUTPUT = 130;
  private static final int NET_XMIT_DROP = 1;
  private static final int EFAULT = 14;

  // struct __sk_buff
  private static final int LENGTH = 0;
  private static final int HAS_TAG = 20;
  private static final int TAG = 24;

  private final ByteBuffer context = ByteBuffer.allocate(28).order(ByteOrder.LITTLE_ENDIAN);
  private final Interpreter interpreter;
  private final Kernel kernel;

  /** On the Paxos port the processor, and on a host the socket that has sent the frame. */
  private final long origin;

  private byte[] frame;
  private int longestBytes;

  private InterpretedProgram(
      long[] code, ByteBuffer memory, Kernel kernel, long origin, byte[] frame) {
    this.interpreter = new Interpreter(code, memory, context, this::call);
    this.kernel = kernel;
    this.origin = origin;
    this.frame = frame;
    this.longestBytes = frame.length;
    context.putInt(LENGTH, frame.length);
  }

  private static long[] linked(long watches) {
    long[] code = Bytecode.read();
    Bytecode.link(code, Bytecode.WATCHES, 0, watches);
    return code;
  }

  /** A run on the Paxos port, for a frame that came with this tag; -1 for none. */
  public static InterpretedProgram onPort(
      ByteBuffer memory, Kernel kernel, int processor, int tag, byte[] frame) {
    InterpretedProgram run =
        new InterpretedProgram(ON_PORT, memory, kernel, processor, frame.clone());
    run.context.putInt(HAS_TAG, tag < 0 ? 0 : 1).putInt(TAG, Math.max(0, tag));
    return run;
  }

  /** A run on a host's interface, for a frame that this socket has sent. */
  public static InterpretedProgram onHost(
      ByteBuffer memory, Kernel kernel, long socket, byte[] frame) {
    return new InterpretedProgram(ON_HOST, memory, kernel, socket, frame);
  }

  /** Executes at most so many instructions, and returns true if the run has ended. */
  public boolean proceed(int instructions) {
    return interpreter.run(instructions);
  }

  private long call(int number, long[] registers) {
    return switch (number) {
      case KTIME_GET_NS -> kernel.clockNs();
      case GET_SMP_PROCESSOR_ID, GET_SOCKET_COOKIE -> origin;
      case SKB_LOAD_BYTES, SKB_STORE_BYTES ->
          copy(number == SKB_LOAD_BYTES, (int) registers[2], registers[3], (int) registers[4]);
      case SKB_CHANGE_TAIL -> {
        frame = Arrays.copyOf(frame, (int) registers[2]);
        longestBytes = Math.max(longestBytes, frame.length);
        context.putInt(LENGTH, frame.length);
        yield 0;
      }
      case SKB_VLAN_POP -> {
        context.putInt(HAS_TAG, 0);
        yield 0;
      }
      case CLONE_REDIRECT ->
          kernel.send((int) registers[2], registers[3] != 0, frame.clone(), longestBytes)
              ? 0
              : NET_XMIT_DROP;
      case RINGBUF_OUTPUT -> 0; // A simulated process never sleeps through a call.
      default -> throw new IllegalStateException("helper " + number + " is unknown");
    };
  }

  private int copy(boolean fromFrame, int at, long address, int bytes) {
    if (at + bytes > frame.length) {
      return -EFAULT;
    }
    if (fromFrame) {
      interpreter.region(address).put((int) address, frame, at, bytes);
    } else {
      interpreter.region(address).get((int) address, frame, at, bytes);
    }
    return 0;
  }
}
