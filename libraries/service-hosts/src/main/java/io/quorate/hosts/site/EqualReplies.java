package io.quorate.hosts.site;

import io.quorate.hosts.log.DigestFiles;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Stretch;
import io.quorate.hosts.log.View;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests to which a majority of the hosts has given one reply, while the others have
 * recorded nothing yet. No other reply can have had a quorum there, so each host of the majority
 * passes its audit without a tally. The audits of a member's hosts share what has been found.
 */
public final class EqualReplies {

  /** A read of the log pays only for so many requests. */
  private static final int REQUESTS_MIN = 16;

  private static final int REQUESTS_MAX = 512;
  private static final int BYTES_MAX = 1 << 17;
  private static final Stretch NONE = new Stretch(0, 0, 0);

  private final Site site;
  private final PacketLog log;
  private final DigestFiles files;

  private View view = View.FIRST;
  private int[] voters = {};

  /** Those of the voters that belong to this member. */
  private int[] local = {};

  /** Entries of the view whose replies were equal when they were compared. */
  private Stretch known = NONE;

  EqualReplies(Site site, PacketLog log, DigestFiles files) {
    this.site = site;
    this.log = log;
    this.files = files;
    begin(view);
  }

  /** Without views, a host that has joined later votes too. */
  private void begin(View next) {
    view = next;
    voters =
        IntStream.range(0, site.hosts.size())
            .filter(host -> site.isIn(next, host) || !site.isByMajority())
            .toArray();
    local = IntStream.of(voters).filter(host -> site.nodeOf(host) == site.node).toArray();
    known = NONE;
  }

  /** False unless the host is one of the view's voters. */
  private boolean turnTo(View wanted, int host) {
    if (!wanted.equals(view)) {
      begin(wanted);
    }
    return wanted.isAll() && site.isIn(wanted, host);
  }

  /** True if this host of the member has such a reply to the request. */
  public boolean has(View of, int host, long number) {
    return turnTo(of, host) && has(host, number);
  }

  /** A quorum that is no majority is ruled out only by all hosts. */
  private boolean has(int host, long number) {
    int count = files.countEqual(number, host, voters);
    return site.isByMajority() ? 2 * count > voters.length : count == voters.length;
  }

  private boolean allLocalHave(int host, long number) {
    return has(host, number)
        && (local.length == 1 || files.countEqual(number, host, local) == local.length);
  }

  /**
   * Entries from an offset on, in which all of the member's voters have such replies; null if too
   * few follow.
   *
   * @param of the view of all entries from that offset on
   * @param step the entry at that offset
   * @param limit the offset at which the stretch ends at the latest
   */
  public @Nullable Stretch from(View of, int host, long offset, LogEntry step, long limit) {
    if (!turnTo(of, host)) {
      return null;
    }
    known = files.takeLowestChanged() <= known.number() ? NONE : known;
    if (known.has(offset) && known.to() <= limit) {
      return known;
    }
    int most = (int) Math.min(log.requests() - step.number() + 1, REQUESTS_MAX);
    int count = 0;
    while (count < most && allLocalHave(host, step.number() + count)) {
      count++;
    }
    if (count < REQUESTS_MIN) {
      return null;
    }
    // The entries are likely to be about as long as the first.
    int bytes = (int) Math.min(limit - offset, Math.min(BYTES_MAX, count * step.length() / 8 * 9));
    Stretch found = Stretch.read(log, offset, bytes, step.number() + count - 1);
    if (!found.has(offset)) {
      return null;
    }
    known = known.to() == offset ? new Stretch(known.from(), found.to(), found.number()) : found;
    return found;
  }
}
