package io.quorate.fabric.hosts;

import io.quorate.fabric.hosts.HostOutput.Count;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A member's {@link ReplyDigest}s for the requests in its packet log, in files that have a place
 * for each request's number. It knows those of its own hosts, and what others have told it.
 */
final class ReplyDigests {

  private static final String PREFIX = "replies1-";
  private static final int SECTOR_BYTES = 512;
  private static final int PER_FILE = 1 << 16;
  private static final int PER_PAGE = 1 << 8;

  private final Site site;
  private final HostFiles files;
  private final NumberedFiles parts;
  private final PacketLog log;

  /** The digests from the request {@link #pageFrom} on, and which of their bytes are unwritten. */
  private final ByteBuffer page = ByteBuffer.allocate(PER_PAGE * ReplyDigest.BYTES);

  private long pageFrom = -1;
  private int dirtyFrom = Integer.MAX_VALUE;
  private int dirtyTo;

  /** The start of the log when files were last deleted, and the number of its first request. */
  private long logStart;

  private long oldest;

  ReplyDigests(Site site, PacketLog log) {
    this.site = site;
    this.files = site.setup.files();
    this.parts = new NumberedFiles(files, PREFIX);
    this.log = log;
  }

  private String file(long number) {
    return parts.name(number - number % PER_FILE);
  }

  /** Deletes the digests of the requests after this one. */
  static void dropAfter(HostFiles files, long number) {
    NumberedFiles parts = new NumberedFiles(files, PREFIX);
    for (long first : parts.list()) {
      files.truncate(parts.name(first), Math.max(0, number + 1 - first) * ReplyDigest.BYTES);
    }
  }

  /** The page, at the place of this request. */
  private ByteBuffer at(long number) {
    long from = number - number % PER_PAGE;
    if (from != pageFrom) {
      write();
      pageFrom = from;
      byte[] stored = files.read(file(from), from % PER_FILE * ReplyDigest.BYTES, page.capacity());
      page.clear().put(Arrays.copyOf(stored, page.capacity()));
      dropTornDigests();
    }
    return page.position((int) (number - from) * ReplyDigest.BYTES);
  }

  /** A power cut may keep only the first part of a digest that lies in two sectors. */
  private void dropTornDigests() {
    for (int border = SECTOR_BYTES; border < page.capacity(); border += SECTOR_BYTES) {
      int at = border - border % ReplyDigest.BYTES;
      if (at < border && ReplyDigest.get(page.position(at)).sum() == 0) {
        ReplyDigest.NONE.put(page.position(at));
      }
    }
  }

  ReplyDigest of(long number) {
    return ReplyDigest.get(at(number));
  }

  /** Adds to what is known of a request, unless that is far from the log. */
  void add(long number, ReplyDigest digest) {
    if (number < oldest || number > log.requests() + PER_FILE) {
      return;
    }
    ReplyDigest before = of(number);
    ReplyDigest after = before.merged(digest);
    if (!after.equals(before)) {
      dirtyFrom = Math.min(dirtyFrom, at(number).position());
      dirtyTo = Math.max(dirtyTo, after.put(page).position());
    }
  }

  void add(Note.DigestsPart part) {
    ByteBuffer in = ByteBuffer.wrap(part.bytes());
    for (int index = 0; index < part.count(); index++) {
      add(part.from() + index, ReplyDigest.get(in));
    }
  }

  private void write() {
    if (dirtyFrom < dirtyTo) {
      long at = pageFrom % PER_FILE * ReplyDigest.BYTES + dirtyFrom;
      if (!files.write(file(pageFrom), at, Arrays.copyOfRange(page.array(), dirtyFrom, dirtyTo))) {
        site.output.count(Count.DIGESTS_NOT_KEPT);
      }
    }
    dirtyFrom = Integer.MAX_VALUE;
    dirtyTo = 0;
  }

  /** Writes what is new, and deletes the files of requests that have left the log. */
  void keep() {
    write();
    LogEntry first = log.start() == logStart ? null : log.peek(log.start());
    if (first != null) {
      logStart = log.start();
      oldest = first.number();
      parts.list().headSet(oldest - PER_FILE, true).forEach(parts::delete);
    }
  }

  /** How many digests fit a note. */
  static int perNote(Site site) {
    return (site.noteBytesMax - Note.HEADER_BYTES) / ReplyDigest.BYTES;
  }

  void serve(int node, Note.DigestsWanted wanted) {
    long end = Math.min(wanted.below(), wanted.from() + (long) Peers.BURST * perNote(site));
    for (long from = wanted.from(); from < end; from += perNote(site)) {
      long below = Math.min(end, from + perNote(site));
      ByteBuffer out = ByteBuffer.allocate((int) (below - from) * ReplyDigest.BYTES);
      for (long number = from; number < below; number++) {
        of(number).put(out);
      }
      site.output.toMember(node, new Note.DigestsPart(from, out.array()).encode());
    }
  }
}
