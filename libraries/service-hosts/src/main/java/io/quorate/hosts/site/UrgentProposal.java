package io.quorate.hosts.site;

import io.quorate.hosts.driver.HostOutput;
import java.util.Arrays;

/**
 * Repeats a Paxos proposal that all clients are waiting for, such as the log's first clock tick or
 * a decision on skipping a fatal request. The proposal may be ordered more than once.
 *
 * <p>The clients' retries can fill the leader's window, so that the leader refuses every periodic
 * attempt. When Paxos delivers a value after a pause, the leader has room again, so the proposal is
 * also repeated at that moment.
 */
public final class UrgentProposal {

  private static final int REPEATS_PER_PATIENCE = 10;

  private final HostOutput output;
  private final long patienceNs;
  private byte[] value = {};
  private long sentNs;
  private long expiresNs = Long.MIN_VALUE;
  private boolean isDue;

  public UrgentProposal(HostOutput output, long patienceNs) {
    this.output = output;
    this.patienceNs = patienceNs;
  }

  /** As {@link HostOutput#propose}. */
  public boolean propose(byte[] urgent) {
    value = urgent;
    expiresNs = output.nowNs() + patienceNs;
    return send();
  }

  private boolean send() {
    isDue = false;
    sentNs = output.nowNs();
    return output.propose(value);
  }

  public void delivered(byte[] ordered) {
    long nowNs = output.nowNs();
    if (nowNs < expiresNs && Arrays.equals(ordered, value)) {
      expiresNs = nowNs;
    }
    isDue = nowNs < expiresNs && nowNs - sentNs >= patienceNs / REPEATS_PER_PATIENCE;
  }

  public void pump() {
    if (isDue) {
      var _ = send();
    }
  }
}
