package io.quorate.fabric.client;

import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Refusal.Reason;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A session with several requests in flight, shared by processes of one host as threads share a
 * client. Of n processes, each uses every n-th sequence number, always above the highest used so
 * far. Replicas deduplicate only the last {@value #WINDOW} numbers of a session. If a new number
 * would push a pending request out of that window, the process waits for its next retry.
 */
final class SharedSession implements ReplyHandler {

  private static final int WINDOW = 64;

  private final ClientHost host;
  private final int group;
  private final long session;
  private final Channel[] channels;

  /** The highest sequence number used. */
  private long highest;

  /**
   * @param group id of the Paxos group
   * @param of number of processes that share the session
   */
  SharedSession(ClientHost host, int group, long session, int of) {
    this.host = host;
    this.group = group;
    this.session = session;
    this.channels = new Channel[of];
  }

  /** Creates the channel of one process. Call once per index. */
  RequestChannel channel(int index, boolean readsTakeSlots) {
    Channel made = new Channel(index, readsTakeSlots);
    channels[index] = made;
    return made;
  }

  private @Nullable Channel owner(long sequence) {
    return channels[SessionPlace.index(sequence, channels.length)];
  }

  @Override
  public void replied(Value result) {
    Channel channel = owner(result.sequence());
    if (channel != null) {
      channel.replied(result);
    }
  }

  @Override
  public void refused(Message.Refusal refusal) {
    Channel channel = owner(refusal.sequence());
    if (channel != null) {
      channel.refused(refusal);
    }
  }

  /** Allocates a sequence number; returns 0 if a pending request would leave the window. */
  private long allocate(int index) {
    long next = highest + 1;
    next += SessionPlace.index(index - next, channels.length);
    for (Channel each : channels) {
      if (each != null && each.isPending && next - each.sequence >= WINDOW) {
        return 0;
      }
    }
    highest = next;
    return next;
  }

  private final class Channel implements RequestChannel {
    private final int index;
    private final boolean readsTakeSlots;
    private int latest;

    /** The sequence number of the latest request; 0 until one is allocated. */
    private long sequence;

    private boolean isPending;
    private @Nullable Receiver receiver;

    Channel(int index, boolean readsTakeSlots) {
      this.index = index;
      this.readsTakeSlots = readsTakeSlots;
    }

    @Override
    public void open(Receiver newReceiver) {
      receiver = newReceiver;
      host.open(session, SharedSession.this);
    }

    @Override
    public void send(int requestId, String command) {
      if (requestId != latest) {
        latest = requestId;
        sequence = 0;
        isPending = false;
      }
      if (sequence == 0) {
        sequence = allocate(index);
        isPending = sequence != 0;
      }
      if (sequence != 0) {
        SessionChannel.transmit(host, group, session, sequence, command, readsTakeSlots);
      }
    }

    void replied(Value result) {
      if (receiver == null) {
        return;
      }
      if (result.sequence() == sequence) {
        isPending = false;
        receiver.answered(latest, new String(result.bytes(), StandardCharsets.UTF_8));
      } else if (result.sequence() >= 1 && result.sequence() <= highest) {
        receiver.answered(Math.max(0, latest - 1), "");
      } else {
        receiver.unmatched();
      }
    }

    /**
     * An expired session resumes at a much higher number. Its other pending requests then become
     * stale, and their outcome is unknown too.
     */
    void refused(Message.Refusal refusal) {
      if (receiver == null || refusal.sequence() != sequence) {
        return;
      }
      if (refusal.reason() == Reason.EXPIRED || refusal.reason() == Reason.STALE) {
        if (refusal.reason() == Reason.EXPIRED) {
          highest = Math.max(highest, SessionId.goOn(highest + 1, refusal.horizon()) - 1);
        }
        isPending = false;
        receiver.expired(latest);
      } else if (refusal.reason() == Reason.READ_ABANDONED) {
        receiver.abandoned(latest);
      }
    }
  }
}
