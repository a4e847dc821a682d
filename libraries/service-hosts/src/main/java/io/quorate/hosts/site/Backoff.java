package io.quorate.hosts.site;

/** The pause before a host's next restart or save. It doubles with each setback. */
public final class Backoff {

  public static final long PAUSE_MAX_NS = 30_000 * Site.MS;

  private final Site site;
  private final long pauseMaxNs;
  private long pauseNs;
  private long setbackNs;
  private long endNs = Long.MIN_VALUE;

  public Backoff(Site site, long pauseMaxNs) {
    this.pauseMaxNs = pauseMaxNs;
    this.site = site;
  }

  /** Call after a setback. */
  public void extend() {
    boolean isFirst = pauseNs == 0 || site.nowNs() - setbackNs > 4 * pauseMaxNs;
    pauseNs = isFirst ? site.patienceNs : Math.min(pauseMaxNs, 2 * pauseNs);
    setbackNs = site.nowNs();
    endNs = setbackNs + pauseNs;
  }

  /** The next setback counts as the first. */
  public void forget() {
    pauseNs = 0;
  }

  public void end() {
    endNs = Long.MIN_VALUE;
  }

  public boolean isOver() {
    return site.nowNs() >= endNs;
  }
}
