package io.quorate.fabric.switchprogram;

import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a switch does with ordered packets and the hosts' replies. The defaults do nothing. */
public interface HostSide {

  /** The host side of a replay, which does nothing: files and timers are not among its inputs. */
  static HostSide idle(Directory directory) {
    return () -> directory;
  }

  Directory directory();

  /** Null unless this switch orders packets, or is their edge. */
  default @Nullable ServiceHosts serviceHosts() {
    return null;
  }

  /** The longest packet of a client that it takes, IPv4 header included. */
  default int packetBytesMax() {
    return 0xffff;
  }

  /** {@code isNew} is false if this switch has had the delivery before. */
  default void delivered(Effect.Deliver delivery, boolean isNew) {}

  /** A changed configuration is in force. */
  default void configure(Configuration group) {}

  /** The replica goes on at this slot; {@code hasSkipped} if it never delivered some before it. */
  default void reached(long slot, boolean hasSkipped) {}

  /**
   * False while the replica must ignore a snapshot, because the packet log lacks slots below this
   * one.
   */
  default boolean maySkipTo(long slot) {
    return true;
  }

  /**
   * True while a volatile replica must ignore frames of this EtherType, because its deliveries wait
   * in memory for the packet log.
   */
  default boolean holdsBack(int etherType) {
    return false;
  }

  /** Runs {@code done} once the journal need not repeat the deliveries so far after a power cut. */
  default void secure(Runnable done) {
    done.run();
  }

  /** True if the member should restart, so that its journal repeats deliveries that had no room. */
  default boolean needsDeliveriesAgain() {
    return false;
  }

  /** Hosts get packets only while their switch is a learner. */
  default void serve(boolean on) {}

  default Verdict onReply(Frame frame) {
    return Verdict.STOP;
  }

  default Verdict consolidate(Frame frame) {
    return Verdict.STOP;
  }

  /** Feeds the hosts and passes on replies. Call it after frames, and at {@link #dueNs}. */
  default void pump() {}

  /** The time at which {@link #pump} has work, which may be in the past. */
  default long dueNs() {
    return Long.MAX_VALUE;
  }

  /** Null unless clients of this switch may use TCP. */
  default @Nullable StreamEdge streams() {
    return null;
  }

  /** True if this frame of a client must go to {@code Programs.GATHER}. */
  default boolean gathers(byte[] frame) {
    return false;
  }

  /** Takes a client's checked datagram, which comes back from {@link #nextSegment}. */
  default void gather(byte[] frame) {}

  /** Removes the next frame for {@code Programs.STREAM}; null if there is none. */
  default byte @Nullable [] nextSegment() {
    return null;
  }

  /** True if a port has refused a packet for a host. */
  default boolean isWaiting() {
    return false;
  }

  /** Packets that were sent to hosts may not have left the switch. */
  default void doubt() {}

  default List<HostStatus> hosts() {
    return List.of();
  }

  /**
   * Replays the packet log to the given host, after its server has restarted. Returns false if this
   * switch has no such host.
   */
  default boolean resync(String host) {
    return false;
  }

  /**
   * Lets a restarted host serve clients without checking that its replies to replayed requests
   * equal the original replies. Returns false if this switch has no such host.
   */
  default boolean trust(String host) {
    return false;
  }

  /** The state of the packet log; null if this switch keeps none. */
  default @Nullable LogStatus logStatus() {
    return null;
  }

  /**
   * Makes the servers skip a request that crashes or hangs them. Returns false if this switch knows
   * of no such request.
   */
  default boolean skip() {
    return false;
  }

  /** Passes on the operator's command to restart the servers from their files. */
  default void restartServers(RestartOrder order) {}
}
