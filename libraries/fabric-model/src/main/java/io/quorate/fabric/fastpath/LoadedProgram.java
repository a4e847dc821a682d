package io.quorate.fabric.fastpath;

import io.quorate.fabric.Host;
import java.nio.ByteBuffer;

/** The {@link Bytecode} in the kernel or in an interpreter, as its process sees it. */
public interface LoadedProgram {

  /** The offset of the gate: a word that lets either one run of the program act, or the process. */
  int GATE = 0;

  /** The offset of a word that is 1 while the program must ring to wake the process. */
  int IS_ASLEEP = 40;

  /** The offset of a word that is 1 if the program wants a turn of the process. */
  int CALLS = 48;

  // The states of the gate.
  long SHUT = 0;
  long OPEN = 1;
  long BUSY = 2;
  long HELD = 3;

  /**
   * Little-endian. It is zero at first, or as the switch's former process has left it. The tables
   * in it are as long as its size allows.
   */
  ByteBuffer memory();

  /** Reads a word that a run may be writing. No later access to the memory comes before it. */
  long read(int offset);

  /** Writes a word that a run may be reading. No access to the memory moves across it. */
  void write(int offset, long value);

  /** An atomic compare-and-set, across which no access to the memory moves. */
  boolean moveGate(long from, long to);

  /** Waits for the run that is inside the gate, and gives the gate this state. */
  default void seizeGate(long state) {
    for (long seen = read(GATE); seen == BUSY || !moveGate(seen, state); seen = read(GATE)) {
      awaitRun();
    }
  }

  /** Call it before the first run. It shuts the gate, which a former process may have left open. */
  default void prepare() {
    seizeGate(SHUT);
    new SharedMemory(this).format();
  }

  /** Gives a run that is under way some time. */
  void awaitRun();

  /** What the program's clock shows at this time of the process's clock. */
  long clockAt(long processNs);

  /** Starts a run without a frame. */
  void kick();

  /** The number of the interface at the switch's end of the Paxos port. */
  int switchInterface();

  /** The number of the switch's interface to this host; 0 unless the program watches the host. */
  int interfaceTo(Host host);
}
