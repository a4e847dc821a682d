package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.sim.bpf.InterpretedProgram;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Runs each frame in the interpreter and in the kernel, and fails if the two differ in any way. */
final class TwinProgram implements LoadedProgram {

  static final int XDP_PASS = 2;
  static final int XDP_TX = 3;

  private final InterpretedProgram interpreted = new InterpretedProgram(() -> fail("no run"), true);
  private final ArrayDeque<byte[]> journal = new ArrayDeque<>();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(2_048);
  private final KernelProgram kernel;

  TwinProgram(KernelProgram kernel) {
    this.kernel = kernel;
  }

  /** The frame that is sent; null if this one passes. */
  byte @Nullable [] run(byte[] tagged) {
    kernel.memory().put(memory().array());
    int verdict = kernel.run(buffer.clear().put(tagged).flip());
    InterpretedProgram.Run run = interpreted.begin(tagged.clone(), Integer.MAX_VALUE);
    assertThat(run.proceed(100_000)).isTrue();

    byte[] entry = interpreted.nextEntry();
    assertThat(verdict).isEqualTo(run.sends() ? XDP_TX : XDP_PASS);
    assertThat(buffer).isEqualTo(ByteBuffer.wrap(run.frame()));
    assertThat(kernel.memory().mismatch(memory())).isNegative();
    assertThat(kernel.nextEntry()).isEqualTo(entry);
    assertThat(entry != null).isEqualTo(run.sends());
    if (entry == null) {
      assertThat(run.frame()).isEqualTo(tagged);
      return null;
    }
    journal.add(entry);
    return run.frame();
  }

  @Override
  public ByteBuffer memory() {
    return interpreted.memory();
  }

  @Override
  public boolean moveGate(long from, long to) {
    return interpreted.moveGate(from, to);
  }

  @Override
  public void awaitRun() {
    interpreted.awaitRun();
  }

  @Override
  public byte @Nullable [] nextEntry() {
    return journal.poll();
  }
}
