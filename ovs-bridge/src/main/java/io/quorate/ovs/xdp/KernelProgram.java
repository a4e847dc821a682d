package io.quorate.ovs.xdp;

import io.quorate.fabric.fastpath.Bytecode;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.ovs.port.Bpf;
import io.quorate.ovs.port.Interfaces;
import io.quorate.ovs.port.PortException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fast path's program in the kernel, until this is closed or the process ends. */
public final class KernelProgram implements LoadedProgram, AutoCloseable {

  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();

  private final Bpf bpf;
  private final MemorySegment memory;
  private final RingBuffer journal;
  private final int program;

  KernelProgram(Bpf bpf) {
    this.bpf = bpf;
    int variable = bpf.createVariable(Bytecode.MEMORY_BYTES);
    this.memory = bpf.share(variable, Bytecode.MEMORY_BYTES);
    this.journal = new RingBuffer(bpf, Bytecode.JOURNAL_BYTES);
    long[] code = Bytecode.read();
    link(code, Bytecode.MEMORY, Assembler.MAP_VALUE, variable);
    link(code, Bytecode.JOURNAL, Assembler.MAP_DESCRIPTOR, journal.descriptor());
    this.program = bpf.loadXdp("quorate_phase2", code);
  }

  /** Lets each load of the constant load a map instead. */
  private static void link(long[] code, long constant, long kind, long descriptor) {
    for (int i = 0; i < code.length; i++) {
      if ((code[i] & 0xff) == Bytecode.LOAD_WIDE && Bytecode.constant(code, i) == constant) {
        code[i] |= kind << 12 | descriptor << 32;
        code[i + 1] = 0;
      }
    }
  }

  /**
   * Puts the program onto an interface of the calling thread's network namespace, its gate shut.
   *
   * @throws PortException if the kernel refuses, or the program is not safe on this processor
   */
  public static KernelProgram attach(String interfaceName) {
    requireOrderedGate(System.getProperty("os.arch"));
    Bpf bpf = new Bpf();
    try (Interfaces present = new Interfaces()) {
      KernelProgram loaded = new KernelProgram(bpf);
      bpf.attachXdp(loaded.program, present.index(interfaceName), interfaceName);
      return loaded;
    } catch (PortException e) {
      bpf.close();
      throw e;
    }
  }

  /**
   * The exchange that opens the gate must order the program's writes, or the replica could miss a
   * vote in the journal. On riscv64 it did not before Linux commit 20a759df3bba.
   */
  static void requireOrderedGate(String processor) {
    if (!List.of("amd64", "aarch64").contains(processor)) {
      throw new PortException("it needs an x86-64 or arm64 processor, not " + processor);
    }
  }

  /** Runs the program on a frame that no interface has received; see {@link Bpf#runXdp}. */
  int run(ByteBuffer frame) {
    return bpf.runXdp(program, frame);
  }

  @Override
  public ByteBuffer memory() {
    return memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public boolean moveGate(long from, long to) {
    return LONG.compareAndSet(memory, (long) GATE, from, to);
  }

  /** A run takes microseconds, unless a real-time kernel has preempted it. */
  @Override
  public void awaitRun() {
    Thread.onSpinWait();
  }

  @Override
  public byte @Nullable [] nextEntry() {
    return journal.next();
  }

  public long journalBytes() {
    return journal.waitingBytes();
  }

  public int journalDescriptor() {
    return journal.descriptor();
  }

  /**
   * Tells the program whether an entry must wake the process, which costs an interrupt. A run that
   * has not heard of the sleep is waited for, so that poll(2) finds its entry.
   */
  public void setAsleep(boolean isAsleep) {
    LONG.setVolatile(memory, (long) IS_ASLEEP, isAsleep ? 1L : 0L);
    while (isAsleep && (long) LONG.getVolatile(memory, (long) GATE) == BUSY) {
      awaitRun();
    }
  }

  @Override
  public void close() {
    bpf.close();
  }
}
