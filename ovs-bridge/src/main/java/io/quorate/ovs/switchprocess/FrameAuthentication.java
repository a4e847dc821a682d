package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.ovs.auth.FrameSeal;
import io.quorate.ovs.auth.GroupKey;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Authentication of the frames that go out and come in, where the fabric has a key. */
final class FrameAuthentication {

  private final @Nullable FrameSeal seal;

  private FrameAuthentication(@Nullable FrameSeal seal) {
    this.seal = seal;
  }

  static FrameAuthentication of(Fabric fabric, @Nullable Path key) {
    if (key == null) {
      return new FrameAuthentication(null);
    }
    boolean clientsSpeak =
        fabric.services().stream()
            .anyMatch(each -> each.service().delivery() == Service.Delivery.STATE_MACHINE);
    return new FrameAuthentication(
        new FrameSeal(
            GroupKey.read(key),
            clientsSpeak ? FrameSeal.Clients.WITHOUT_KEY : FrameSeal.Clients.AT_INGRESS));
  }

  byte[] sealed(byte[] frame) {
    if (seal != null) {
      seal.seal(frame);
    }
    return frame;
  }

  /** True if the frame is authentic, or no key is in use. */
  boolean lets(byte[] frame) {
    return seal == null || seal.open(frame);
  }

  /** Null without a key. */
  @Nullable Long authenticated() {
    return seal == null ? null : seal.counts().opened();
  }

  /** Null without a key. */
  @Nullable Long refused() {
    return seal == null ? null : seal.counts().refused();
  }
}
