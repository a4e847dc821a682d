package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.List;

/**
 * The environment of a switch's programs. Its methods are called from a program or a replica step
 * and must not re-enter either.
 */
public interface ProgramHost {

  /**
   * Injects a frame into the pipeline at the Paxos port, after the current frame is processed.
   *
   * @param frame must not be modified afterwards
   */
  void emit(byte[] frame);

  /** As {@link #emit}, for a frame of the {@link HostSide}, which recordings do not reproduce. */
  default void relay(byte[] frame) {
    emit(frame);
  }

  /** A monotonic clock. */
  long nowNs();

  default void noted(HostEvent event) {}

  /**
   * Reports that a service host in deterministic mode has finished a step, before its reply votes.
   */
  default void finished(Host at, long step) {}

  /**
   * Tries to send an ordered packet to a local service host through the flow tables. Never called
   * from a program.
   *
   * @param frame addressed to the host; ownership passes on success
   * @return false if no flow leads to the host or the port cannot accept the frame
   */
  boolean handOver(Host to, byte[] frame);

  /** Reports that the ingress program has stamped a client's value. */
  default void submitted(Value value) {}

  /** Redirects the switch's client flows to this node; 0 means no leader. */
  void leaderChanged(int leader, Ballot ballot);

  /** Reports a delivery, before its packets are emitted. */
  void delivered(Effect.Deliver delivery);

  /** Reports that the replica installed a snapshot and skipped to a later slot. */
  void installed(Effect.Installed installed);

  /**
   * Reports members that lost their state at the same time and cannot recover it. An empty list
   * withdraws the report.
   */
  void memoryLost(List<Integer> members);

  /** Reports that the replica learned a configuration or put it in force. */
  void reconfigured(Effect.Reconfigured reconfigured);

  /** Passes a {@code Reply} or {@code Refusal} to the operator. */
  void operatorAnswered(Message message);

  /** Reports a message about to be sent; {@code to} is 0 for a broadcast or a client. */
  default void sent(int to, Message message) {}

  /** Reports a decoded Paxos message for this switch. */
  default void received(int from, Message message) {}

  /** Reports that a user's protocol took a snapshot of the state before a slot. */
  default void snapshotTaken(long nextSlot) {}

  /** Reports that a user's protocol gets a read. */
  default void readAsked(long read) {}

  /** Reports that a user's protocol answers a read from the state before a slot. */
  default void readAnswered(long read, long nextSlot) {}

  /** Reports a message of a user's protocol, just before the first of its parts is sent. */
  default void sendsInParts(Message.Custom first, byte[] message) {}
}
