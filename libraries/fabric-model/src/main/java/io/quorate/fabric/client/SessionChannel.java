package io.quorate.fabric.client;

import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader as CLIENT messages in the process's own session. A retry keeps its
 * sequence number, so replicas execute it once. An expired session resumes above the horizon in the
 * refusal. Reads may be sent as READ messages, which bypass the log; a retried read may see a later
 * state.
 */
final class SessionChannel implements RequestChannel, ReplyHandler {

  private static final String READ = "get ";

  private final ClientHost host;
  private final int group;
  private final long session;
  private final boolean readsTakeSlots;
  private int latest;

  /** The sequence number of a request minus its request id. */
  private long offset;

  private @Nullable Receiver receiver;

  /**
   * @param group id of the Paxos group
   * @param number number of the process on its host
   * @param readsTakeSlots true to order reads in the log like other commands
   */
  SessionChannel(ClientHost host, int group, int number, boolean readsTakeSlots) {
    this.host = host;
    this.group = group;
    this.readsTakeSlots = readsTakeSlots;
    this.session = SessionId.ofClient(host.mac(), number);
  }

  @Override
  public void open(Receiver newReceiver) {
    receiver = newReceiver;
    host.open(session, this);
  }

  @Override
  public void send(int requestId, String command) {
    latest = requestId;
    transmit(host, group, session, requestId + offset, command, readsTakeSlots);
  }

  /** Sends a command to the group's leader, as a READ if it may bypass the log. */
  static void transmit(
      ClientHost host,
      int group,
      long session,
      long sequence,
      String command,
      boolean readsTakeSlots) {
    Value value = Value.of(session, sequence, command.getBytes(StandardCharsets.UTF_8));
    boolean isRead = !readsTakeSlots && command.startsWith(READ);
    Message message = isRead ? new Message.Read(value) : new Message.Client(value);
    Envelope request = new Envelope(group, 0, 0, message);
    host.transmit(PaxosFrame.of(Addressing.ofLeader(group), host.mac(), request));
  }

  @Override
  public void replied(Value result) {
    if (receiver == null) {
      return;
    }
    long number = result.sequence() - offset;
    if (number <= latest && result.sequence() >= 1) {
      String answer = new String(result.bytes(), StandardCharsets.UTF_8);
      receiver.answered((int) Math.max(1, number), answer);
    } else {
      receiver.unmatched();
    }
  }

  /**
   * Retries cover most refusals. Two need action: EXPIRED is final, and after READ_ABANDONED a new
   * leader may already be able to answer.
   */
  @Override
  public void refused(Message.Refusal refusal) {
    if (receiver == null || refusal.sequence() != latest + offset) {
      return;
    }
    if (refusal.reason() == Message.Refusal.Reason.EXPIRED) {
      long next = latest + 1L;
      offset = SessionId.goOn(next + offset, refusal.horizon()) - next;
      receiver.expired(latest);
    } else if (refusal.reason() == Message.Refusal.Reason.READ_ABANDONED) {
      receiver.abandoned(latest);
    }
  }
}
