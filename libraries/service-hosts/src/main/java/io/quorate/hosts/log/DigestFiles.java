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
  private static final int PER_PAGE = 1 << 8;

  /** Hosts write the newest page, while replays, audits and other members read older ones. */
  private static final int PAGES_MAX = 16;

  /** The digests of some requests, host by host, and the range of the unwritten ones. */
  private final class Page {
    final long first;
    final ReplyDigest[] slots = new ReplyDigest[PER_PAGE * hosts];
    int dirtyFrom = Integer.MAX_VALUE;
    int dirtyTo;

    Page(long first) {
      this.first = first;
      Arrays.fill(slots, ReplyDigest.NONE);
    }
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

  public DigestFiles(HostFiles files, int hosts, Consumer<Count> counts) {
    this.files = files;
    this.hosts = hosts;
    this.parts = parts(FORMAT);
    this.formats =
        IntStream.rangeClosed(1, FORMAT)
            .filter(each -> each == FORMAT || !parts(each).list().isEmpty())
            .toArray();
    this.counts = counts;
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
    return turnTo(number).slots[slot(number, host)];
  }

  public void put(long number, int host, ReplyDigest digest) {
    Page page = turnTo(number);
    int slot = slot(number, host);
    if (digest.equals(page.slots[slot])) {
      return;
    }
    if (page.dirtyTo == 0) {
      dirty.add(page);
    }
    page.slots[slot] = digest;
    page.dirtyFrom = Math.min(page.dirtyFrom, slot);
    page.dirtyTo = Math.max(page.dirtyTo, slot + 1);
  }

  private int slot(long number, int host) {
    return (int) (number % PER_PAGE) * hosts + host;
  }

  private Page turnTo(long number) {
    long first = number - number % PER_PAGE;
    if (latest != null && latest.first == first) {
      return latest;
    }
    Page page = pages.get(first);
    if (page == null) {
      if (pages.size() == PAGES_MAX) {
        flush();
        pages.pollFirstEntry();
      }
      page = new Page(first);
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
        page.slots[index] = ReplyDigest.get(place);
      }
      for (int host = 0; format < FORMAT && host < hosts; host++) {
        page.slots[index * hosts + host] = FormerDigests.of(place.rewind(), format, host);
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

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  /** Writes what is new. */
  public void flush() {
    for (Page page : dirty) {
      ByteBuffer out = ByteBuffer.allocate((page.dirtyTo - page.dirtyFrom) * SLOT_BYTES);
      for (int slot = page.dirtyFrom; slot < page.dirtyTo; slot++) {
        int at = out.position();
        page.slots[slot].put(out).putInt(checksum(out.slice(at, ReplyDigest.BYTES)));
      }
      long at = (page.first % PER_FILE * hosts + page.dirtyFrom) * SLOT_BYTES;
      if (!files.write(file(page, FORMAT), at, out.array())) {
        counts.accept(Count.DIGESTS_NOT_KEPT);
      }
      page.dirtyFrom = Integer.MAX_VALUE;
      page.dirtyTo = 0;
    }
    dirty.clear();
  }
}
