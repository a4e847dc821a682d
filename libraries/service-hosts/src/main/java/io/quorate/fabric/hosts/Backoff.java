package io.quorate.fabric.hosts;

/** The pause before a host's next restart or save. It doubles with each setback. */
final class Backoff {

  private static final long PAUSE_MAX_NS = 30_000 * Site.MS;

  private final Site site;
  private long pauseNs;
  private long setbackNs;
  private long endNs = Long.MIN_VALUE;

  Backoff(Site site) {
    this.site = site;
  }

  /** Call after a setback. */
  void extend() {
    boolean isFirst = pauseNs == 0 || site.nowNs() - setbackNs > 4 * PAUSE_MAX_NS;
    pauseNs = isFirst ? site.patienceNs : Math.min(PAUSE_MAX_NS, 2 * pauseNs);
    setbackNs = site.nowNs();
    endNs = setbackNs + pauseNs;
  }

  void end() {
    endNs = Long.MIN_VALUE;
  }

  boolean isOver() {
    return site.nowNs() >= endNs;
  }
}
