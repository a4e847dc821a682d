package io.quorate.fabric.hosts;

import io.quorate.fabric.hosts.HostOutput.Count;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A member's {@link ReplyDigest}s for the requests in its packet log, in files that have a place
 * for each request's number. It knows those of its own hosts, and what others have told it.
 */
final class ReplyDigests {

  private static final String PREFIX = "replies1-";
  private static final Predicate<String> IS_OURS =
      Pattern.compile(PREFIX + "[0-7][0-9a-f]{15}").asMatchPredicate();
  private static final int PER_FILE = 1 << 16;
  private static final int PER_PAGE = 1 << 8;

  private final Site site;
  private final HostFiles files;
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
    this.log = log;
  }

  private static String file(long number) {
    return PREFIX + HexFormat.of().toHexDigits(number - number % PER_FILE);
  }

  private static long firstOf(String file) {
    return HexFormat.fromHexDigitsToLong(file.substring(PREFIX.length()));
  }

  private static List<String> ours(HostFiles files) {
    return files.names().stream().filter(IS_OURS).toList();
  }

  /** Deletes the digests of the requests after this one. */
  static void dropAfter(HostFiles files, long number) {
    for (String file : ours(files)) {
      files.truncate(file, Math.max(0, number + 1 - firstOf(file)) * ReplyDigest.BYTES);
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
    }
    return page.position((int) (number - from) * ReplyDigest.BYTES);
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
      ours(files).stream()
          .filter(each -> firstOf(each) + PER_FILE <= oldest)
          .forEach(files::delete);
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
