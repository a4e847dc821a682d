package io.quorate.trunk;

import io.netty.channel.Channel;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.config.TrunkLimits;
import io.quorate.trunk.tls.MutualTls;
import io.quorate.trunk.wire.FrameException;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameType;
import io.quorate.trunk.wire.Hello;
import io.quorate.trunk.wire.TrunkFrame;
import io.quorate.trunk.wire.VersionRange;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Writes this trunk's greetings and checks those of others. Runs on the event loop. */
final class Handshake {

  private static final VersionRange FRAME_VERSIONS = new VersionRange(1, FrameHeader.VERSION);

  private final TrunkConfig config;
  private final int port;
  private final String application;
  private final VersionRange versions;
  private final @Nullable MutualTls tls;
  private final IntFunction<@Nullable Address> addresses;
  private final long instance = ThreadLocalRandom.current().nextLong();
  private long serial;

  /**
   * Draws the trunk's instance number.
   *
   * @param addresses of the peers, by id
   */
  Handshake(
      TrunkConfig config,
      int port,
      String application,
      VersionRange versions,
      @Nullable MutualTls tls,
      IntFunction<@Nullable Address> addresses) {
    this.tls = tls;
    this.addresses = addresses;
    this.config = config;
    this.port = port;
    this.application = application;
    this.versions = versions;
  }

  Hello nextHello() {
    TrunkLimits limits = config.limits();
    return new Hello(
        FRAME_VERSIONS,
        application,
        versions,
        instance,
        ++serial,
        port,
        limits.messageBytes(),
        (int) limits.deadAfter().toMillis(),
        Objects.requireNonNullElse(config.cluster(), ""));
  }

  /** Checks the first frame of a channel; throws if the connection must be refused. */
  Greeting check(TrunkFrame frame, Channel channel) {
    FrameHeader header = frame.header();
    int peer = header.source();
    if (header.type() != FrameType.HELLO || peer < 0) {
      throw FrameException.malformed("the first frame is not a greeting");
    }
    checkCertificate(peer, channel);
    if (header.destination() != config.id() || peer == config.id()) {
      throw new RefusalException(
          Refusal.WRONG_ID,
          "trunk "
              + peer
              + " expected trunk "
              + header.destination()
              + " but reached trunk "
              + config.id());
    }
    Hello hello = Hello.decode(frame.body());
    if (!hello.frames().overlaps(FRAME_VERSIONS)) {
      throw incompatible(
          peer, "frame version " + hello.frames(), "frame version " + FRAME_VERSIONS);
    }
    if (!hello.application().equals(application) || !hello.versions().overlaps(versions)) {
      throw incompatible(
          peer,
          hello.application() + " version " + hello.versions(),
          application + " version " + versions);
    }
    checkCluster(peer, hello.cluster());
    return new Greeting(header, hello, versions.highestCommon(hello.versions()));
  }

  private void checkCertificate(int peer, Channel channel) {
    if (tls != null) {
      Address address = addresses.apply(peer);
      String objection =
          tls.objection(MutualTls.session(channel), peer, address == null ? null : address.host());
      if (objection != null) {
        throw new RefusalException(Refusal.WRONG_CERTIFICATE, objection);
      }
    }
  }

  /** A trunk without a name connects to any, so that a running cluster can be given one. */
  private void checkCluster(int peer, String theirs) {
    String ours = config.cluster();
    if (ours != null && !theirs.isEmpty() && !theirs.equals(ours)) {
      throw new RefusalException(
          Refusal.WRONG_CLUSTER,
          "trunk %s is in cluster %s, but trunk %s is in cluster %s; check the peers' addresses"
              .formatted(peer, theirs, config.id(), ours));
    }
  }

  private RefusalException incompatible(int peer, String theirs, String ours) {
    return new RefusalException(
        Refusal.INCOMPATIBLE,
        "trunk " + peer + " speaks " + theirs + ", but trunk " + config.id() + " speaks " + ours);
  }
}
