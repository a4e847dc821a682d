package io.quorate.fabric.fastpath;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The {@link Bytecode} in the kernel or in an interpreter, as its process sees it. */
public interface LoadedProgram {

  /** The offset of the gate: a word that lets either one run of the program act, or the replica. */
  int GATE = 0;

  /** The offset of a word that is 1 while the process must be woken for an entry. */
  int IS_ASLEEP = 8;

  // The states of the gate.
  long SHUT = 0;
  long OPEN = 1;
  long BUSY = 2;

  /** Little-endian, and zero at first. */
  ByteBuffer memory();

  /** An atomic compare-and-set, across which no access to the memory moves. */
  boolean moveGate(long from, long to);

  /**
   * False where the process takes no time either, so that waiting for the program gains nothing.
   */
  default boolean savesTime() {
    return true;
  }

  /** Gives a run that is under way some time. */
  void awaitRun();

  /** Takes the oldest entry out of the journal; null if that is empty. */
  byte @Nullable [] nextEntry();
}
