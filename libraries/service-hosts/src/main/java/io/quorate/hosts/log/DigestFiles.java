package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.HostOutput.Count;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The files in which a member stores the digest of each host's reply to each request.
 *
 * <p>Each digest has a checksum, because members share their digests and a damaged one would fail
 * every host's replay. No digest spans two disk sectors, so a power cut cannot tear one.
 */
public final class DigestFiles {
  public static final int PER_FILE = 1 << 16;

  /** Files of older formats are still read for the requests that newer files lack. */
  private static final int FORMAT = 4;

  private static final int SLOT_BYTES = ReplyDigest.BYTES + Integer.BYTES;
  private static final int DIGEST_INTS = ReplyDigest.BYTES / Integer.BYTES;
  private static final int SLOT_INTS = SLOT_BYTES / Integer.BYTES;

  // A slot's fields after its head
  private static final int FIRST = 1;
  private static final int SUM = 2;
  private static final int CHECKSUM = 3;

  private static final int PER_PAGE = 1 << 8;

  /** Hosts write the newest page, while replays, audits and other members read older ones. */
  private static final int PAGES_MAX = 16;

  /** The stored slots of some requests, host by host, and the range of the unwritten ones. */
  private final class Page {
    final int[] ints = new int[PER_PAGE * hosts * SLOT_INTS];
    long first;
    int dirtyFrom = Integer.MAX_VALUE;
    int dirtyTo;
  }

  private final HostFiles files;
  private final int hosts;
  private final NumberedFiles parts;

  /** The older formats that were found on the disk, and then the present one. */
  private final int[] formats;

  private final Consumer<Count> counts;

  /** By their first request, the least recently used first. */
  private final LinkedHashMap<Long, Page> pages = new LinkedHashMap<>();

  private final List<Page> dirty = new ArrayList<>();
  private @Nullable Page latest;

  /** The ints of a page without digests. */
  private final int[] blank;

  private final CRC32C crc = new CRC32C();
  private final ByteBuffer checked = ByteBuffer.allocate(ReplyDigest.BYTES);

  /** The lowest request whose digest has changed since {@link #takeLowestChanged}. */
  private long lowestChanged = Long.MAX_VALUE;

  public DigestFiles(HostFiles files, int hosts, Consumer<Count> counts) {
    this.files = files;
    this.hosts = hosts;
    this.parts = parts(FORMAT);
    this.formats =
        IntStream.rangeClosed(1, FORMAT)
            .filter(each -> each == FORMAT || !parts(each).list().isEmpty())
            .toArray();
    this.counts = counts;
    this.blank = new int[PER_PAGE * hosts * SLOT_INTS];
    int ofNone = checksum(0, 0, 0);
    Arrays.setAll(blank, at -> at % SLOT_INTS == CHECKSUM ? ofNone : 0);
  }

  private NumberedFiles parts(int format) {
    return new NumberedFiles(
        files, "replies" + format + "-" + (format == FORMAT ? hosts + "-" : ""));
  }

  private int placeBytes(int format) {
    return format == FORMAT ? hosts * SLOT_BYTES : FormerDigests.placeBytes(format);
  }

  /** Deletes the digests of the requests after this one. */
  public static void dropAfter(HostFiles files, long number) {
    Pattern own = Pattern.compile("replies(?:([1-3])|4-(\\d{1,6}))-([0-7][0-9a-f]{15})");
    for (String file : files.names()) {
      Matcher name = own.matcher(file);
      if (name.matches()) {
        int placeBytes =
            name.group(1) == null
                ? Integer.parseInt(name.group(2)) * SLOT_BYTES
                : FormerDigests.placeBytes(Integer.parseInt(name.group(1)));
        long first = HexFormat.fromHexDigitsToLong(name.group(3));
        files.truncate(file, Math.max(0, number + 1 - first) * placeBytes);
      }
    }
  }

  /**
   * Rewrites the files that hold the digests of this request and all later ones, so that the next
   * sync covers those files. Linux does not retry the writes of a failed sync.
   */
  public void rewriteFrom(long number) {
    parts.list().tailSet(number - PER_FILE, false).forEach(each -> files.rewrite(parts.name(each)));
  }

  /** Deletes the files that have only requests before this one. */
  public void dropBefore(long number) {
    for (int format : formats) {
      NumberedFiles all = parts(format);
      all.list().headSet(number - PER_FILE, true).forEach(all::delete);
    }
  }

  public ReplyDigest get(long number, int host) {
    int[] ints = turnTo(number).ints;
    int at = at(number, host);
    return ints[at] == 0
        ? ReplyDigest.NONE
        : ReplyDigest.of(ints[at], ints[at + FIRST], ints[at + SUM]);
  }

  public void put(long number, int host, ReplyDigest digest) {
    put(number, host, digest.head(), digest.first(), digest.sum());
  }

  private void put(long number, int host, int head, int first, int sum) {
    Page page = turnTo(number);
    int at = at(number, host);
    if (holds(page.ints, at, head, first, sum)) {
      return;
    }
    if (page.dirtyTo == 0) {
      dirty.add(page);
    }
    set(page.ints, number, host, head, first, sum);
    page.dirtyFrom = Math.min(page.dirtyFrom, at);
    page.dirtyTo = Math.max(page.dirtyTo, at + SLOT_INTS);
    lowestChanged = Math.min(lowestChanged, number);
  }

  private static boolean holds(int[] ints, int at, int head, int first, int sum) {
    return ints[at] == head && ints[at + FIRST] == first && ints[at + SUM] == sum;
  }

  private void set(int[] ints, long number, int host, int head, int first, int sum) {
    int at = at(number, host);
    ints[at + CHECKSUM] = checksumAmong(ints, at(number, 0), head, first, sum);
    ints[at] = head;
    ints[at + FIRST] = first;
    ints[at + SUM] = sum;
  }

  /** Mostly another host of the request, whose slots begin here, has the same digest. */
  private int checksumAmong(int[] ints, int from, int head, int first, int sum) {
    for (int at = from; at < from + hosts * SLOT_INTS; at += SLOT_INTS) {
      if (holds(ints, at, head, first, sum)) {
        return ints[at + CHECKSUM];
      }
    }
    return checksum(head, first, sum);
  }

  /** Encodes a host's digests of so many requests, as {@link ReplyDigest#put} does. */
  public byte[] encode(int host, long from, int count) {
    int[] fields = new int[count * DIGEST_INTS];
    for (int i = 0; i < count; i++) {
      int[] ints = turnTo(from + i).ints;
      int at = at(from + i, host);
      fields[i * DIGEST_INTS] = ints[at];
      fields[i * DIGEST_INTS + FIRST] = ints[at + FIRST];
      fields[i * DIGEST_INTS + SUM] = ints[at + SUM];
    }
    return bytes(fields, 0, fields.length);
  }

  /**
   * Takes what {@link #encode} has made from the request {@code from} on, but only for the requests
   * from {@code lowest} to {@code highest}. A digest with a reply is not replaced by one without.
   */
  public void copy(int host, long from, byte[] encoded, long lowest, long highest) {
    int[] fields = new int[encoded.length / Integer.BYTES];
    ByteBuffer.wrap(encoded).asIntBuffer().get(fields);
    long number = from;
    for (int at = 0; at + SUM < fields.length; at += DIGEST_INTS, number++) {
      if (number >= lowest && number <= highest) {
        copy(number, host, fields[at], fields[at + FIRST], fields[at + SUM]);
      }
    }
  }

  private void copy(long number, int host, int head, int first, int sum) {
    if (ReplyDigest.finalDatagrams(head) > 0) {
      put(number, host, head, first, sum);
      return;
    }
    ReplyDigest digest = ReplyDigest.of(head, first, sum);
    if (digest.hasReply() || !get(number, host).hasReply()) {
      put(number, host, digest);
    }
  }

  /**
   * How many of these hosts have recorded the reply that the host {@code model} has. Returns 0 if
   * one of them has recorded anything else, or only a draft.
   */
  public int countEqual(long number, int model, int[] among) {
    int[] ints = turnTo(number).ints;
    int from = at(number, 0);
    int head = ints[from + model * SLOT_INTS];
    int first = ints[from + model * SLOT_INTS + FIRST];
    int sum = ints[from + model * SLOT_INTS + SUM];
    int datagrams = ReplyDigest.finalDatagrams(head);
    int count = 0;
    for (int host : among) {
      int at = from + host * SLOT_INTS;
      if (ints[at + FIRST] == first
          && ints[at + SUM] == sum
          && (ints[at] == head || ReplyDigest.finalDatagrams(ints[at]) == datagrams)) {
        count++;
      } else if (ints[at] != 0) {
        return 0;
      }
    }
    return datagrams > 0 ? count : 0;
  }

  /** The lowest request whose digest has changed since the last call; else the highest number. */
  public long takeLowestChanged() {
    long lowest = lowestChanged;
    lowestChanged = Long.MAX_VALUE;
    return lowest;
  }

  /** Where a slot begins in its page's ints. */
  private int at(long number, int host) {
    return (((int) number & (PER_PAGE - 1)) * hosts + host) * SLOT_INTS;
  }

  private Page turnTo(long number) {
    Page page = latest;
    long first = number & -PER_PAGE;
    return page != null && page.first == first ? page : open(first);
  }

  private Page open(long first) {
    Page page = pages.get(first);
    if (page == null) {
      if (pages.size() == PAGES_MAX) {
        flush();
      }
      page = pages.size() == PAGES_MAX ? pages.pollFirstEntry().getValue() : new Page();
      page.first = first;
      System.arraycopy(blank, 0, page.ints, 0, blank.length);
      for (int format : formats) {
        read(page, format);
      }
    }
    pages.putLast(first, page);
    latest = page;
    return page;
  }

  private void read(Page page, int format) {
    int placeBytes = placeBytes(format);
    byte[] bytes =
        files.read(file(page, format), page.first % PER_FILE * placeBytes, PER_PAGE * placeBytes);
    int step = format == FORMAT ? SLOT_BYTES : placeBytes;
    for (int index = 0; index < bytes.length / step; index++) {
      ByteBuffer place = ByteBuffer.wrap(bytes).slice(index * step, step);
      if (format > 1 && !isIntact(place)) {
        continue;
      }
      if (format == FORMAT) {
        place.asIntBuffer().get(page.ints, index * SLOT_INTS, SLOT_INTS);
      }
      for (int host = 0; format < FORMAT && host < hosts; host++) {
        ReplyDigest former = FormerDigests.of(place.rewind(), format, host);
        set(page.ints, index, host, former.head(), former.first(), former.sum());
      }
    }
  }

  /** A place that was never written is not intact either, but is no damage. */
  private boolean isIntact(ByteBuffer place) {
    int end = place.limit() - Integer.BYTES;
    if (place.getLong(0) == 0 && place.getInt(end) == 0) {
      return false;
    }
    boolean isIntact = checksum(place.slice(0, end)) == place.getInt(end);
    if (!isIntact) {
      counts.accept(Count.DIGEST_DAMAGED);
    }
    return isIntact;
  }

  private String file(Page page, int format) {
    return (format == FORMAT ? parts : parts(format)).name(page.first - page.first % PER_FILE);
  }

  private int checksum(int head, int first, int sum) {
    return checksum(checked.clear().putInt(head).putInt(first).putInt(sum).flip());
  }

  private int checksum(ByteBuffer bytes) {
    crc.reset();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private static byte[] bytes(int[] ints, int from, int to) {
    byte[] bytes = new byte[(to - from) * Integer.BYTES];
    ByteBuffer.wrap(bytes).asIntBuffer().put(ints, from, to - from);
    return bytes;
  }

  /** Writes what is new. */
  public void flush() {
    for (Page page : dirty) {
      long at = page.first % PER_FILE * hosts * SLOT_BYTES + (long) page.dirtyFrom * Integer.BYTES;
      if (!files.write(file(page, FORMAT), at, bytes(page.ints, page.dirtyFrom, page.dirtyTo))) {
        counts.accept(Count.DIGESTS_NOT_KEPT);
      }
      page.dirtyFrom = Integer.MAX_VALUE;
      page.dirtyTo = 0;
    }
    dirty.clear();
  }
}
