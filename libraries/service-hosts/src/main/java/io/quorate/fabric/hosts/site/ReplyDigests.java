package io.quorate.fabric.hosts.site;

import io.quorate.fabric.hosts.log.DigestFiles;
import io.quorate.fabric.hosts.log.LogEntry;
import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Testimony;
import java.nio.ByteBuffer;

/**
 * A member's {@link ReplyDigest}s for the requests in its packet log. It knows those of its own
 * hosts, and what others have told it.
 */
public final class ReplyDigests {

  private final Site site;
  private final DigestFiles files;
  private final PacketLog log;

  /** The start of the log when files were last deleted, and the number of its first request. */
  private long logStart;

  private long oldest;

  public ReplyDigests(Site site, PacketLog log) {
    this.site = site;
    this.files = new DigestFiles(site.setup.files(), site.output::count);
    this.log = log;
    LogEntry unsynced = log.peek(log.synced());
    files.rewriteFrom(unsynced == null ? 0 : unsynced.number() - DigestFiles.PER_FILE);
  }

  /** The reply that a replay of this request must give. */
  public ReplyDigest of(long number) {
    return testimony(number).agreed(site.hosts.size());
  }

  public Testimony testimony(long number) {
    return files.get(number);
  }

  /** Adds to what is known of a request, unless that is far from the log. */
  public void add(long number, Testimony news) {
    if (number < oldest || number > log.requests() + DigestFiles.PER_FILE) {
      return;
    }
    Testimony before = testimony(number);
    Testimony after = before.merged(news, site.isStepped);
    if (!after.equals(before)) {
      files.put(number, after);
    }
  }

  public void add(Note.DigestsPart part) {
    ByteBuffer in = ByteBuffer.wrap(part.bytes());
    for (int index = 0; index < part.count(); index++) {
      add(
          part.from() + index,
          part.hasHosts() ? Testimony.get(in) : Testimony.of(ReplyDigest.get(in)));
    }
  }

  /**
   * Records "no reply seen" for each recent request up to {@code last} that has no recorded reply
   * from this host. Call after a restart of the switch, when those replies may still come.
   */
  public void markUnknownAsMissed(int host, long last) {
    for (long number = Math.max(1, last - DigestFetch.EARLIER); number <= last; number++) {
      if (!testimony(number).hasReplyOf(host)) {
        add(number, Testimony.of(ReplyDigest.MISSED));
      }
    }
  }

  /** Writes what is new, and deletes the files of requests that have left the log. */
  public void keep() {
    files.flush();
    LogEntry first = log.start() == logStart ? null : log.peek(log.start());
    if (first != null) {
      logStart = log.start();
      oldest = first.number();
      files.dropBefore(oldest);
    }
  }

  /** How many digests fit a note. */
  static int perNote(Site site) {
    return (site.noteBytesMax - Note.HEADER_BYTES) / Testimony.BYTES;
  }

  public void serve(int node, Note.DigestsWanted wanted) {
    long end = Math.min(wanted.below(), wanted.from() + (long) Peers.BURST * perNote(site));
    for (long from = wanted.from(); from < end; from += perNote(site)) {
      long below = Math.min(end, from + perNote(site));
      int bytes = wanted.hasHosts() ? Testimony.BYTES : ReplyDigest.BYTES;
      ByteBuffer out = ByteBuffer.allocate((int) (below - from) * bytes);
      for (long number = from; number < below; number++) {
        if (wanted.hasHosts()) {
          testimony(number).put(out);
        } else {
          of(number).put(out);
        }
      }
      site.output.toMember(
          node, new Note.DigestsPart(from, wanted.hasHosts(), out.array()).encode());
    }
  }
}
