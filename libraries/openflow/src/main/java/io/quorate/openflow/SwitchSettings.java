package io.quorate.openflow;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a connection to a switch or to its database.
 *
 * @param versions of OpenFlow to offer; the highest common one is used
 * @param timeout for connecting and for each reply
 * @param silence idle time before an echo request, and again before the connection is closed
 * @param backOffLeast first reconnection delay, which doubles up to {@code backOffMost}
 * @param tls see {@link #withTls}; null for none
 * @param reconnects see {@link #withoutReconnection}
 */
public record SwitchSettings(
    List<OpenFlowVersion> versions,
    Duration timeout,
    Duration silence,
    Duration backOffLeast,
    Duration backOffMost,
    @Nullable Supplier<SSLContext> tls,
    boolean reconnects) {

  public SwitchSettings {
    versions = List.copyOf(versions);
  }

  /** Without TLS, with reconnection. */
  public SwitchSettings(
      List<OpenFlowVersion> versions,
      Duration timeout,
      Duration silence,
      Duration backOffLeast,
      Duration backOffMost) {
    this(versions, timeout, silence, backOffLeast, backOffMost, null, true);
  }

  /** OpenFlow 1.3, five seconds for an answer, a probe after five of silence. */
  public static SwitchSettings usual() {
    return of(List.of(OpenFlowVersion.V13), Duration.ofSeconds(5));
  }

  /** The defaults, with other versions and another timeout. */
  public static SwitchSettings of(List<OpenFlowVersion> versions, Duration timeout) {
    return new SwitchSettings(
        versions, timeout, Duration.ofSeconds(5), Duration.ofMillis(50), Duration.ofSeconds(1));
  }

  /**
   * A copy for TLS 1.2 or 1.3 in which both ends present a certificate. As in Open vSwitch, any
   * certificate that the context trusts is accepted, whatever its name.
   *
   * @param context asked for each new connection, so that certificates can be renewed; must not
   *     block
   */
  public SwitchSettings withTls(Supplier<SSLContext> context) {
    return new SwitchSettings(
        versions, timeout, silence, backOffLeast, backOffMost, context, reconnects);
  }

  /**
   * A copy with which an object stands for one connection, and ends with it. A program that relies
   * on its {@link ControllerRole} needs this, because a new connection starts with full access.
   */
  public SwitchSettings withoutReconnection() {
    return new SwitchSettings(versions, timeout, silence, backOffLeast, backOffMost, tls, false);
  }
}
