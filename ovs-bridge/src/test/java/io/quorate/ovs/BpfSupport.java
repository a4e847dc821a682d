package io.quorate.ovs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.ovs.port.VerifierLog;
import io.quorate.ovs.xdp.KernelProgram;
import io.quorate.ovs.xdp.XdpCache;

/** Skips a test on a machine that lacks what a BPF program needs. A refused program fails it. */
public final class BpfSupport {

  private BpfSupport() {}

  public static void assumeCache() {
    assumeNone(XdpCache.obstacle());
  }

  public static void assumeFastPath() {
    assumeCache();
    assumeNone(KernelProgram.obstacle());
  }

  private static void assumeNone(String obstacle) {
    assertThat(VerifierLog.isQuotedIn(obstacle)).as(obstacle).isFalse();
    assumeTrue(obstacle.isEmpty(), obstacle);
  }
}
