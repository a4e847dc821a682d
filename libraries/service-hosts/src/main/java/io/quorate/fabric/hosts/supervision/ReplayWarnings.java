package io.quorate.fabric.hosts.supervision;

import io.quorate.fabric.hosts.site.Site;

/**
 * The warnings that a member has got about hosts which a replay could not bring back. A warning
 * expires unless its sender repeats it.
 */
public final class ReplayWarnings {
  private final Site site;
  private long replayFailsUntilNs = Long.MIN_VALUE;
  private long keepsFilesUntilNs = Long.MIN_VALUE;

  public ReplayWarnings(Site site) {
    this.site = site;
  }

  public void heardOfFailedReplay() {
    replayFailsUntilNs = site.nowNs() + site.lateNs;
  }

  public void heardOfKeptFiles() {
    keepsFilesUntilNs = site.nowNs() + site.lateNs;
  }

  void forgetKeptFiles() {
    keepsFilesUntilNs = Long.MIN_VALUE;
  }

  /** True while some host is out because its replay has failed. A restart may then lose data. */
  boolean doesReplayFail() {
    return site.nowNs() < replayFailsUntilNs;
  }

  /** True while the server of some host is known to keep files across its restarts. */
  boolean areFilesKept() {
    return site.nowNs() < keepsFilesUntilNs;
  }
}
