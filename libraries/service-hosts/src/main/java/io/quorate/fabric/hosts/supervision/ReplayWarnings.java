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

  /**
   * True while some host is out of service because its replay has failed. Restarting another host's
   * server may then lose data.
   */
  boolean doesReplayFail() {
    return site.nowNs() < replayFailsUntilNs;
  }

  /**
   * True while some restarted server is known to have read files that its predecessor wrote. Such a
   * server does not begin its replay empty.
   */
  boolean areFilesKept() {
    return site.nowNs() < keepsFilesUntilNs;
  }
}
