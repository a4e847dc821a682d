package io.quorate.hosts.site;

import io.quorate.hosts.log.DigestFiles;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.ReplyDigest;
import java.util.stream.IntStream;

/**
 * A member's {@link ReplyDigest}s for the requests in its packet log: one for each host. It records
 * those of its own hosts, and keeps copies of those that other members have sent.
 */
public final class ReplyDigests {

  public final EqualReplies equal;

  private final Site site;
  private final DigestFiles files;
  private final PacketLog log;

  /** The start of the log when files were last deleted, and the number of its first request. */
  private long logStart;

  private long oldest;

  public ReplyDigests(Site site, PacketLog log) {
    this.site = site;
    this.files = new DigestFiles(site.setup.files(), site.hosts.size(), site.output::count);
    this.log = log;
    this.equal = new EqualReplies(site, log, files);
    LogEntry unsynced = log.peek(log.synced());
    files.rewriteFrom(unsynced == null ? 0 : unsynced.number() - DigestFiles.PER_FILE);
  }

  public ReplyDigest of(long number, int host) {
    return files.get(number, host);
  }

  /** What all hosts' digests of this request say together. */
  public ReplyDigest merged(long number) {
    return IntStream.range(0, site.hosts.size())
        .mapToObj(host -> of(number, host))
        .reduce(ReplyDigest.NONE, ReplyDigest::merged);
  }

  /** Replaces a host's digest, unless the request is far from the log. */
  public void put(long number, int host, ReplyDigest digest) {
    if (number >= oldest && number <= log.requests() + DigestFiles.PER_FILE) {
      files.put(number, host, digest);
    }
  }

  /** Copies another member's digests. A copy stays if that member has lost the digest. */
  public void copy(int host, long from, byte[] bytes) {
    files.copy(host, from, bytes, oldest, log.requests() + DigestFiles.PER_FILE);
  }

  /** Writes what is new, and deletes the files of requests that have left the log. */
  public void keep() {
    LogEntry first = log.start() == logStart ? null : log.peek(log.start());
    files.flush();
    if (first != null) {
      logStart = log.start();
      oldest = first.number();
      files.dropBefore(oldest);
    }
  }

  /** How many digests fit a note. */
  public static int perNote(Site site) {
    return Math.max(1, (site.noteBytesMax - Note.Digests.HEADER_BYTES) / ReplyDigest.BYTES);
  }

  /** Answers with a local host's report, and its digests. */
  public void serve(int node, Note.DigestsWanted wanted, HostReport report) {
    int perNote = perNote(site);
    long end =
        Math.clamp(wanted.below(), wanted.from(), wanted.from() + (long) Peers.BURST * perNote);
    long from = wanted.from();
    do {
      long below = node == site.node ? end : Math.min(end, from + perNote);
      int count = node == site.node ? 0 : (int) (below - from);
      byte[] bytes = files.encode(report.voter().host(), from, count);
      site.output.toMember(node, new Note.Digests(report, from, below, bytes).encode());
      from = below;
    } while (from < end);
  }
}
