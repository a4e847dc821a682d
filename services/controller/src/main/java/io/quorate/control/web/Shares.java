package io.quorate.control.web;

import io.quorate.control.access.Caller;
import io.quorate.store.http.RateLimit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Gives each project its own part of the server's rate, open requests and memory, so that one that
 * takes too much is refused alone. Administrators count as one project, with a higher rate and no
 * other limit than the server's. Thread-safe.
 */
final class Shares {

  static final int REQUESTS_PER_SECOND = 250;
  static final int OPEN_REQUESTS_MAX = 256;

  /** A project has one such part of the memory, and of the administrators' rate. */
  static final int PARTS = 8;

  private static final class Share {
    final RateLimit rate;
    int openRequests;
    long heldBytes;

    Share(RateLimit rate) {
      this.rate = rate;
    }
  }

  /** What one request takes of its project's share. */
  final class Use {
    private final Caller caller;
    private final Share share;
    private final long bytesMax;
    private long heldBytes;

    private Use(Caller caller, Share share, long bytesMax) {
      this.caller = caller;
      this.share = share;
      this.bytesMax = bytesMax;
    }

    /** Sets its memory. A request that is the only one to hold any may exceed the share. */
    boolean hold(long bytes) {
      synchronized (Shares.this) {
        long ofOthers = share.heldBytes - heldBytes;
        if (bytes > heldBytes && ofOthers > 0 && ofOthers + bytes > bytesMax) {
          refusals.accept(nameOf(caller) + " may hold " + (bytesMax >> 10) + " KiB");
          return false;
        }
        share.heldBytes = ofOthers + bytes;
        heldBytes = bytes;
        return true;
      }
    }

    /** Call it once. An answer may hold memory for longer. */
    void close() {
      synchronized (Shares.this) {
        share.openRequests--;
      }
    }
  }

  private final Map<String, Share> shares = new HashMap<>();
  private final LongSupplier clockNs;
  private final Consumer<String> refusals;
  private long sweptNs;

  Shares(LongSupplier clockNs, Consumer<String> refusals) {
    this.clockNs = clockNs;
    this.refusals = refusals;
    this.sweptNs = clockNs.getAsLong();
  }

  /** Equal for the callers that have one share. */
  static String nameOf(Caller caller) {
    return caller.isAdmin() ? "administrators" : "project " + caller.project();
  }

  /**
   * Counts a request. Empty if it must be refused.
   *
   * @param memoryBytes what all requests together may hold
   */
  synchronized Optional<Use> open(Caller caller, long memoryBytes) {
    long nowNs = clockNs.getAsLong();
    forgetIdle(nowNs);
    int rate = REQUESTS_PER_SECOND * (caller.isAdmin() ? PARTS : 1);
    Share share =
        shares.computeIfAbsent(nameOf(caller), _ -> new Share(new RateLimit(rate, nowNs)));
    if (!caller.isAdmin() && share.openRequests >= OPEN_REQUESTS_MAX) {
      refusals.accept(nameOf(caller) + " may have " + OPEN_REQUESTS_MAX + " open requests");
      return Optional.empty();
    }
    if (!share.rate.admits(nowNs)) {
      refusals.accept(nameOf(caller) + " may send " + rate + " requests a second");
      return Optional.empty();
    }
    share.openRequests++;
    return Optional.of(
        new Use(caller, share, caller.isAdmin() ? Long.MAX_VALUE : memoryBytes / PARTS));
  }

  /** Counts a request that is answered at once. False if it must be refused. */
  boolean admits(Caller caller) {
    Optional<Use> use = open(caller, 0);
    use.ifPresent(Use::close);
    return use.isPresent();
  }

  private void forgetIdle(long nowNs) {
    if (nowNs - sweptNs > RateLimit.BURST.toNanos()) {
      sweptNs = nowNs;
      shares
          .values()
          .removeIf(it -> it.openRequests == 0 && it.heldBytes == 0 && it.rate.isIdle(nowNs));
    }
  }
}
