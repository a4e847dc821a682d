package io.quorate.fabric.auth;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.paxos.wire.AuthField;
import io.quorate.paxos.wire.EtherType;
import java.util.concurrent.atomic.LongAdder;

/**
 * Puts the authentication code on frames just before they leave by a port, and checks it on those
 * that have just come in, before anything else looks into them:
 *
 * <pre>
 *   port.receive(frame):  if (!seal.open(frame)) drop;  else programs.run(…, frame)
 *   host.emit(frame):     seal.seal(frame);  port.send(frame)
 * </pre>
 *
 * <p>The code is SipHash-2-4 over the EtherType, the header (with zeros for the code and the
 * checksum) and the value. It covers neither the MAC addresses, which switches rewrite, nor
 * padding. A frame that is rewritten in place, from CLIENT to ACCEPT or from ACCEPT to LEARN, loses
 * its old code and gets a new one here.
 *
 * <p>A code is required on every Paxos frame whose sender can have a key: a member's, and a CLIENT
 * if clients' packets are wrapped at our ingress. Where clients are ordinary hosts that speak our
 * protocol themselves ({@link Clients#WITHOUT_KEY}), their CLIENT and READ frames are accepted as
 * they are, unless they claim to be from a member. Other frames pass unchanged.
 *
 * <p>For any thread; a frame belongs to the caller.
 */
public final class FrameSeal {

  /** Where CLIENT and READ frames come from. */
  public enum Clients {
    /** From our own ingress alone: delivery as packets. */
    AT_INGRESS,
    /** From hosts that have no key: delivery by a state machine. */
    WITHOUT_KEY
  }

  private static final int AT = Ethernet.HEADER_BYTES;

  private final GroupKey key;
  private final Clients clients;
  private final LongAdder sealed = new LongAdder();
  private final LongAdder opened = new LongAdder();
  private final LongAdder withoutKey = new LongAdder();
  private final LongAdder missing = new LongAdder();
  private final LongAdder wrong = new LongAdder();
  private final LongAdder tooShort = new LongAdder();

  public FrameSeal(GroupKey key, Clients clients) {
    this.key = key;
    this.clients = clients;
  }

  /**
   * What was done so far.
   *
   * @param sealed frames that got a code
   * @param opened frames with the right code
   * @param withoutKey frames of clients let in without one
   * @param missing refused: there was no code
   * @param wrong refused: it was not the right one
   * @param tooShort refused: shorter than its header, or than the length in its header
   */
  public record Counts(
      long sealed, long opened, long withoutKey, long missing, long wrong, long tooShort) {

    public long refused() {
      return missing + wrong + tooShort;
    }
  }

  public Counts counts() {
    return new Counts(
        sealed.sum(), opened.sum(), withoutKey.sum(), missing.sum(), wrong.sum(), tooShort.sum());
  }

  private static boolean isOurs(byte[] frame) {
    return Ethernet.isWhole(frame) && EtherType.of(Ethernet.type(frame)) != null;
  }

  /**
   * Writes the code and the checksum into a Paxos frame; other frames are unchanged.
   *
   * @throws IllegalArgumentException if it is shorter than its header says, so that it cannot be a
   *     frame that this process built
   */
  public void seal(byte[] frame) {
    if (!isOurs(frame)) {
      return;
    }
    int end = AuthField.messageEnd(frame, AT, frame.length);
    if (end < 0) {
      throw new IllegalArgumentException("a frame of " + frame.length + " bytes cannot be sealed");
    }
    int type = Ethernet.type(frame);
    AuthField.put(type, frame, AT, code(type, frame, end));
    sealed.increment();
  }

  /** True if the untrusted frame is authentic or needs no code. The frame is not changed. */
  public boolean open(byte[] frame) {
    if (!isOurs(frame)) {
      return true;
    }
    int end = AuthField.messageEnd(frame, AT, frame.length);
    if (end < 0) {
      tooShort.increment();
      return false;
    }
    int type = Ethernet.type(frame);
    if (needsNone(type, frame)) {
      withoutKey.increment();
      return true;
    }
    if (openIfRight(frame)) {
      return true;
    }
    (AuthField.get(frame, AT) == 0 ? missing : wrong).increment();
    return false;
  }

  /** True if a whole Paxos message has the right code. Only that outcome is counted. */
  public boolean openIfRight(byte[] frame) {
    int end = AuthField.messageEnd(frame, AT, frame.length);
    // One comparison of 64 bits takes the same time wherever they differ.
    boolean right = (AuthField.get(frame, AT) ^ code(Ethernet.type(frame), frame, end)) == 0;
    if (right) {
      opened.increment();
    }
    return right;
  }

  private boolean needsNone(int type, byte[] frame) {
    return clients == Clients.WITHOUT_KEY
        && (type == EtherType.CLIENT.code() || type == EtherType.READ.code())
        && AuthField.sender(frame, AT) == 0;
  }

  /** Never 0, which says that there is none. */
  private long code(int type, byte[] frame, int end) {
    long code = key.code(AuthField.covered(type, frame, AT, end));
    return code == 0 ? 1 : code;
  }
}
