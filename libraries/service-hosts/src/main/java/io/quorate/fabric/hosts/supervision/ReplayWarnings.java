package io.quorate.fabric.hosts.supervision;

import io.quorate.fabric.hosts.site.Site;

/**
 * The warnings that a Paxos member has received about hosts whose replay has failed. A warning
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
   * True while some restarted server is known to have read files that the previous server on its
   * host wrote. Such a server does not start from the empty state that a replay requires.
   */
  boolean areFilesKept() {
    return site.nowNs() < keepsFilesUntilNs;
  }
}
