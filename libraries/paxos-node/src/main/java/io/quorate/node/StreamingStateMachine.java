package io.quorate.node;

import io.quorate.paxos.machine.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.CRC32C;

/**
 * A state machine whose snapshots another thread streams from a frozen view. Its state may have any
 * size: a snapshot neither copies it nor holds up commands.
 */
public interface StreamingStateMachine extends StateMachine {

  /** The state as it was at one moment. */
  @FunctionalInterface
  interface View {

    /** Writes the state. A background thread calls this while later commands are applied. */
    void writeTo(OutputStream out) throws IOException;

    /** Called on the thread that applies commands, when the view is no longer needed. */
    default void release() {}
  }

  /**
   * Returns a view that later commands do not change. Commands wait for this call, so it should
   * share data with the live state. At most one view exists at a time.
   */
  View freeze();

  /**
   * Replaces the whole state with what a view wrote. A background thread calls this after it has
   * verified the checksum; no other method is called meanwhile.
   */
  void restore(InputStream in) throws IOException;

  @Override
  default void restore(byte[] snapshot) {
    try {
      restore(new ByteArrayInputStream(snapshot));
    } catch (IOException e) {
      throw new IllegalArgumentException("not a snapshot of this state machine", e);
    }
  }

  @Override
  default byte[] snapshot() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    View view = freeze();
    try {
      view.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      view.release();
    }
    return out.toByteArray();
  }

  /**
   * The checksum of a snapshot, which members compute on another thread. Equal states can have
   * different snapshots, so members only report a difference. Override this method, so that a
   * member whose state differs stops.
   */
  @Override
  default long digest() {
    CRC32C checksum = new CRC32C();
    checksum.update(snapshot());
    return checksum.getValue();
  }
}
