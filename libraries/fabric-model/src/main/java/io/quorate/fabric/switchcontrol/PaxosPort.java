package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.auth.FrameCipher;
import io.quorate.fabric.auth.FrameSeal;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.switchprogram.VlanTag;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the frames on a switch's Paxos port and the messages of its programs. A frame
 * that arrives is split into its messages, and each is authenticated. Those that leave go the same
 * way backwards, and wait for the end of the {@link SwitchTurn}. Not thread-safe.
 */
public final class PaxosPort implements SwitchInstance.Outlet {

  private final Coalescer coalescer;
  private final @Nullable FrameSeal seal;
  private final @Nullable FrameCipher cipher;
  private boolean encrypts;
  private UnaryOperator<byte[]> steering = frame -> frame;

  /**
   * @param sharesFrames ignored if the fabric has samplers, whose readers take a frame for a
   *     message
   * @param key null to authenticate nothing
   * @param wire takes an array and the length of the frame in it
   */
  public PaxosPort(
      Fabric fabric, boolean sharesFrames, @Nullable GroupKey key, ObjIntConsumer<byte[]> wire) {
    boolean joins = sharesFrames && fabric.sampling() == null;
    this.coalescer = new Coalescer(joins ? fabric.mtuBytes() : 0, wire);
    this.seal = key == null ? null : new FrameSeal(key, clients(fabric));
    this.cipher = key == null ? null : new FrameCipher(key, groupsOfSwitches(fabric));
  }

  /** The clients of a state machine read Paxos messages too, and have no key. */
  private static List<Integer> groupsOfSwitches(Fabric fabric) {
    return fabric.services().stream()
        .filter(each -> each.service().delivery() == Service.Delivery.PACKETS)
        .map(each -> each.group().id())
        .toList();
  }

  /** Says whether the values that leave are encrypted. With a key, both forms are always read. */
  public void encrypt(boolean isOn) {
    encrypts = isOn;
  }

  private static FrameSeal.Clients clients(Fabric fabric) {
    return fabric.services().stream()
            .anyMatch(each -> each.service().delivery() == Service.Delivery.STATE_MACHINE)
        ? FrameSeal.Clients.WITHOUT_KEY
        : FrameSeal.Clients.AT_INGRESS;
  }

  /** Each frame that leaves passes through {@code steering}, which may return a changed copy. */
  void steerBy(UnaryOperator<byte[]> steering) {
    this.steering = steering;
  }

  /** Hands on each authentic message of an untagged frame, as a frame of its own. */
  void receive(byte[] frame, Consumer<byte[]> handler) {
    FrameSeal check = seal;
    coalescer.receive(frame, check == null ? handler : message -> open(message, check, handler));
  }

  private void open(byte[] message, FrameSeal check, Consumer<byte[]> handler) {
    byte[] decrypted = cipher == null ? null : cipher.decrypted(message);
    if (decrypted != null && check.openIfRight(decrypted)) {
      handler.accept(decrypted);
    } else if (check.open(message)) {
      handler.accept(message);
    }
  }

  @Override
  public void emit(byte[] frame) {
    coalescer.send(sealed(steering.apply(frame)));
  }

  @Override
  public void relay(byte[] frame) {
    coalescer.relay(sealed(frame));
  }

  /** Sends a frame that goes on after its program, with the tag under which it came. */
  public void giveBack(byte[] frame, int tag) {
    coalescer.send(VlanTag.tagged(frame, tag));
  }

  /** A frame that goes on may still be read by its program, so only a copy is changed. */
  byte[] sealedCopy(byte[] frame) {
    byte[] steered = steering.apply(frame);
    return seal == null ? steered : sealed(steered.clone());
  }

  private byte[] sealed(byte[] frame) {
    if (seal != null) {
      seal.seal(frame);
    }
    return encrypts && cipher != null ? cipher.encrypted(frame) : frame;
  }

  /** Gives the wire all frames that wait. */
  public void flush() {
    coalescer.flush();
  }

  /** Messages that have left in another's frame. */
  public long framesSaved() {
    return coalescer.framesSaved();
  }

  /** Messages that had the right code; null without a key. */
  public @Nullable Long authenticated() {
    return seal == null ? null : seal.counts().opened();
  }

  /** Messages that had not; null without a key. */
  public @Nullable Long refused() {
    return seal == null ? null : seal.counts().refused();
  }
}
