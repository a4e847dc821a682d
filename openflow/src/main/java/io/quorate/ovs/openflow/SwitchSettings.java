package io.quorate.ovs.openflow;

import java.time.Duration;
import java.util.List;

/**
 * Settings of an OpenFlow connection.
 *
 * @param versions to offer; the highest common one is used
 * @param timeout for connecting and for each reply
 * @param silence idle time before an echo request, and again before the connection is closed
 * @param backOffLeast first reconnection delay, which doubles up to {@code backOffMost}
 */
public record SwitchSettings(
    List<OpenFlowVersion> versions,
    Duration timeout,
    Duration silence,
    Duration backOffLeast,
    Duration backOffMost) {

  public SwitchSettings {
    versions = List.copyOf(versions);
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
}
