package io.quorate.hosts.supervision;

/**
 * Decides when a host gives up a long replay for a new image of another host. Busy clients add
 * steps nearly as fast as a replay takes them, so the image is often the quicker way back.
 */
public final class Shortcut extends HostPart {

  /** Loading is about this part of an image's trip. */
  private static final int LOAD_PARTS = 3;

  /** Older requests count half once there are so many. */
  private static final long REQUESTS_MAX = 1 << 20;

  /** How many requests the server has finished while it was busy, and in what time. */
  private long requests;

  private long busyNs;

  /** The last request that the server has finished, and when; or when it began to work. */
  private long read;

  private long seenNs;
  private boolean wasBusy;

  /** The shortcuts since the host was last in step. Each quadruples what the next one must save. */
  private int taken;

  Shortcut(HostLife life) {
    super(life);
  }

  /** Call after each turn of the feed. Time in which the host is silent does not count. */
  void measure() {
    if (wasBusy && feed.read() > read) {
      requests += feed.read() - read;
      busyNs += site.nowNs() - seenNs;
    }
    if (requests > REQUESTS_MAX) {
      requests /= 2;
      busyNs /= 2;
    }
    seenNs = wasBusy && feed.read() == read ? seenNs : site.nowNs();
    read = feed.read();
    wasBusy = isFed() && !life.isSilent() && !feed.isIdle();
  }

  /** How long the server takes for a request; 0 if none has been measured. */
  public long requestNs() {
    return requests == 0 ? 0 : busyNs / requests;
  }

  /** True if a new image would be here before the replay ends. */
  public boolean isWanted() {
    return savedNs(feed.log.requests()) > shelf.times().tripNs();
  }

  /** True if the host should begin again with the member's newest image. */
  boolean take() {
    boolean pays = savedNs(states.newest().requests()) > shelf.times().tripNs() / LOAD_PARTS;
    taken = pays ? taken + 1 : feed.isInStep() ? 0 : taken;
    return pays;
  }

  /** The time of the replay up to this step; 0 for a server that must not be replaced. */
  private long savedNs(long step) {
    boolean mayRestart =
        states.areImages()
            && states.canSave()
            && !feed.isInStep()
            && !feed.voter().isOriginal()
            && keeper.canRestart()
            && !life.warnings.failure().isOn();
    return mayRestart ? ((step - feed.read()) * requestNs()) >> (2 * taken) : 0;
  }
}
