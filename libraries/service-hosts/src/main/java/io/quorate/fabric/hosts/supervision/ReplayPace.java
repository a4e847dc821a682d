package io.quorate.fabric.hosts.supervision;

/** Measures how long a host's server takes for a request, to tell how long a replay would take. */
public final class ReplayPace {

  /** Older requests count half once there are so many. */
  private static final long REQUESTS_MAX = 1 << 20;

  private long requests;
  private long busyNs;

  private long read;

  /** When the server last finished a request, or began to work. */
  private long seenNs;

  private boolean wasBusy;

  /** Call after each turn of the feed. Time in which the host is silent does not count. */
  void follow(long nowRead, boolean isBusy, long nowNs) {
    if (wasBusy && nowRead > read) {
      requests += nowRead - read;
      busyNs += nowNs - seenNs;
    }
    if (requests > REQUESTS_MAX) {
      requests /= 2;
      busyNs /= 2;
    }
    seenNs = wasBusy && nowRead == read ? seenNs : nowNs;
    read = nowRead;
    wasBusy = isBusy;
  }

  /** 0 if no request has been measured. */
  public long requestNs() {
    return requests == 0 ? 0 : busyNs / requests;
  }
}
