package io.quorate.hosts.feed;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Ruling;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.Stance;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the request at which the servers of one host end or hang.
 *
 * <p>Several steps are under way when a server first fails, and any of them may be the cause. The
 * next server gets those steps one at a time. If it fails at one of them too, that step is
 * <em>fatal</em>. Later servers wait before the fatal step, with all their data, and try it again
 * after growing pauses.
 */
public final class FatalStepSearch {

  private static final int WAIT_PATIENCES_MIN = 10;
  private static final long WAIT_MAX_NS = 600_000 * Site.MS;

  /** Skips that are further apart, by the log's time, do not count as in a row. */
  private static final long ROW_NS = 600_000 * Site.MS;

  private final Site site;
  private final Host host;

  /** The steps that were under way at the last failure; 0 once a server has got past them. */
  private long firstSuspect;

  private long lastSuspect;

  private @Nullable Request fatal;
  private boolean hasHung;

  /** How long the next server waits before the fatal step, and since when it has. */
  private long waitNs;

  private long waitingNs = Long.MAX_VALUE;

  /** The skips since the server last answered a client, and the log's time at the last. */
  private int skipsInARow;

  private long skippedNs;

  private boolean followsManySkips;

  public FatalStepSearch(Site site, Host host) {
    this.site = site;
    this.host = host;
  }

  /** The server has ended or hung, with the steps from {@code first} to {@code last} under way. */
  public void add(Request first, long last, boolean isHang) {
    boolean wasFatal = fatalStep() == first.number();
    hasHung = isHang;
    waitingNs = Long.MAX_VALUE;
    if (last != first.number() || !isSuspect(last)) {
      firstSuspect = first.number();
      lastSuspect = last;
      fatal = null;
      return;
    }
    fatal = first;
    followsManySkips = skipsInARow >= Stance.SKIPS_IN_A_ROW_MAX;
    waitNs = wasFatal ? Math.min(2 * waitNs, WAIT_MAX_NS) : WAIT_PATIENCES_MIN * site.patienceNs;
    if (!wasFatal) {
      site.note(HostEvent.Kind.FATAL, "", describe(first, isHang));
    }
  }

  /** Names the request, its client and the server's log. */
  public String describe(Request request, boolean isHang) {
    String output = site.setup.keeper().outputOf(host);
    String endsAt = site.isStepped ? "ends at" : "ends without a reply to";
    String verb = isHang ? "hangs at" : endsAt;
    return "the server of %s %s %s%s"
        .formatted(
            host.name(), verb, request.describe(), output.isEmpty() ? "" : " (see " + output + ")");
  }

  public boolean hasSuspects() {
    return lastSuspect > 0;
  }

  /** True if the step must be under way alone. */
  public boolean isSuspect(long step) {
    return hasSuspects() && step >= firstSuspect && step <= lastSuspect;
  }

  /** Returns the present time if this step may be sent, and otherwise when to ask again. */
  public long allowsNs(long step) {
    if (step != fatalStep()) {
      return site.nowNs();
    }
    waitingNs = Math.min(waitingNs, site.nowNs());
    return Math.max(site.nowNs(), waitingNs + waitNs);
  }

  /** Call for each step that the server finishes, at this time of the log. */
  public void finished(
      long step, BooleanSupplier servesClient, @Nullable Ruling ruling, long timeNs) {
    if (ruling != null && ruling.isSkip()) {
      skipsInARow++;
      skippedNs = timeNs;
    } else if (skipsInARow > 0 && (timeNs - skippedNs > ROW_NS || servesClient.getAsBoolean())) {
      skipsInARow = 0;
    }
    passed(step);
  }

  /** A new server begins after this step. */
  public void begin(long step) {
    skipsInARow = 0;
    passed(step);
  }

  /** The server has got past this step. */
  public void passed(long step) {
    if (step >= fatalStep()) {
      fatal = null;
    }
    if (step >= lastSuspect) {
      firstSuspect = 0;
      lastSuspect = 0;
      hasHung = false;
    }
  }

  /** The step has another content now, or the operator wants it tried. */
  public void tryAgain() {
    fatal = null;
  }

  public @Nullable Request fatal() {
    return fatal;
  }

  /** 0 if there is none. */
  public long fatalStep() {
    return fatal == null ? 0 : fatal.number();
  }

  /** True from a hang until a server has got past its steps. */
  public boolean hasHung() {
    return hasHung;
  }

  public boolean followsManySkips() {
    return followsManySkips;
  }
}
