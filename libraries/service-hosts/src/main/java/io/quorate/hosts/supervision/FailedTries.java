package io.quorate.hosts.supervision;

import io.quorate.fabric.Host;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Difference;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often the servers of one host have disagreed with the other hosts, or with what
 * clients got. A restart mends a wrong state, but not a server that differs by its nature.
 */
final class FailedTries {

  private static final int TRIES = 3;

  /** A host that has counted for so long begins anew. */
  private static final long FORGIVEN_NS = 120_000 * Site.MS;

  /** Some servers listen before they are ready, so each try gives one more time before the feed. */
  private static final List<Long> START_NS = List.of(0L, 500 * Site.MS, 2_000 * Site.MS);

  private final Site site;

  private int count;
  private long backNs = Long.MAX_VALUE;

  /** True until a look has shown whether the latest one was only a restart that nobody had seen. */
  private boolean isUnconfirmed;

  /** The latest one's request, and its replies if they are known. */
  private long request = -1;

  private @Nullable Difference difference;

  /** True from a failure to feed the host again until it counts. All members are warned of that. */
  boolean refeedFails;

  FailedTries(Site site) {
    this.site = site;
  }

  void add(long offset, @Nullable Difference replies) {
    count = site.nowNs() - FORGIVEN_NS >= backNs ? 0 : count;
    backNs = Long.MAX_VALUE;
    isUnconfirmed = true;
    difference = replies != null || offset != request ? replies : difference;
    request = offset;
  }

  /** The host has failed its proof. The client's edge is asked for the right reply. */
  void add(Note.Voter voter, Feed.Failure failure) {
    Request failed = failure.request();
    add(failed.offset(), null);
    refeedFails |= !voter.isOriginal();
    byte[] sent = failure.sent();
    Host client = site.client(Request.address(failed.socket()));
    if (sent != null && client != null) {
      byte[] cut =
          Arrays.copyOf(sent, Math.min(sent.length, site.noteBytesMax - Note.HEADER_BYTES));
      Note note = new Note.Unproven(voter, failed.offset(), cut);
      site.output.toEdge(client, failed.socket(), failed.number(), note.encode());
    }
  }

  /** The edge has compared the replies to a request. */
  void show(long offset, Difference replies) {
    difference = offset == request ? replies : difference;
  }

  boolean awaitsLook() {
    return isUnconfirmed;
  }

  /** Takes the first look after a disagreement; true if the host has used up its tries. */
  boolean confirm(boolean isSameServer) {
    boolean counts = isUnconfirmed && isSameServer;
    isUnconfirmed = false;
    count += counts ? 1 : 0;
    return counts && count >= TRIES;
  }

  void back() {
    refeedFails = false;
    backNs = Math.min(backNs, site.nowNs());
  }

  void forgive() {
    count = 0;
    isUnconfirmed = false;
  }

  /** How long a new server is left alone. It is long enough for all digests to be written. */
  long startNs() {
    return site.patienceNs + START_NS.get(Math.min(count, START_NS.size() - 1));
  }

  List<String> dump(Host host) {
    return difference == null ? List.of() : difference.dump(host.name(), "clients");
  }
}
