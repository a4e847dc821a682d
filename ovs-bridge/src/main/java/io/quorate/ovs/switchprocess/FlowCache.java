package io.quorate.ovs.switchprocess;

import io.quorate.openflow.Change;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchTables;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a switch process does for a cache in front of its switch. The defaults are for none. */
interface FlowCache extends AutoCloseable {

  FlowCache NONE = new FlowCache() {};

  /** Starts to follow a switch; {@code check} requests a call of {@link #synchronise}. */
  default void follow(OpenFlowSwitch connection, Runnable check) {}

  /**
   * Brings the switch to these tables; the cache is withdrawn before they change.
   *
   * @param held the switch's flows, which the caller may have just read
   */
  default List<Change> synchronise(
      OpenFlowSwitch connection,
      SwitchTables wanted,
      Scope scope,
      Supplier<List<SwitchFlow>> held) {
    return connection.synchronise(wanted, scope);
  }

  /** Derives the entries again if the last {@link #synchronise} left them withdrawn. */
  default void refresh(OpenFlowSwitch connection) {}

  /** Leaves all frames to the switch until the next check of its tables. */
  default void withdraw() {}

  /** Keeps the cache open, and returns the nanoseconds until the event loop must call again. */
  default long renew(long nowNs) {
    return Long.MAX_VALUE;
  }

  /** True if the cache forwards this frame of the process to that port. */
  default boolean forwards(int port, byte[] frame) {
    return false;
  }

  /** Sends and counts a frame that the cache {@link #forwards}, or did a moment ago. */
  default void send(int port, byte[] frame) {}

  /**
   * Sends and counts a frame of the process at the port to which the cache would forward it, which
   * spares it a link. False if the cache would not, or would change it.
   */
  default boolean forward(byte[] frame, int length) {
    return false;
  }

  /**
   * Sends the frames that were gathered, by one system call; returns how many frames the ports have
   * refused.
   */
  default int flush() {
    return 0;
  }

  /** Writes the {@link CachedCounts}. */
  default void saveCounts() {}

  /** The number of entries in use; null if there is no cache. */
  default @Nullable Integer size() {
    return null;
  }

  @Override
  default void close() {}
}
