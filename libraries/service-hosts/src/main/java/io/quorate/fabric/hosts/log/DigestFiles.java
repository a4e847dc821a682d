package io.quorate.fabric.hosts.log;

import io.quorate.fabric.hosts.driver.HostFiles;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The files of a member's {@link ReplyDigest}s, with a place for each request's number.
 *
 * <p>Each place has a checksum. A damaged digest would fail the proof of every host, because
 * members share their digests. No place lies in two sectors, so a power cut tears none.
 */
public final class DigestFiles {

  public static final int PER_FILE = 1 << 16;

  private static final String PREFIX = "replies2-";

  /** Format 1 has no checksums. Its files are read where those of format 2 have nothing. */
  private static final String FORMER_PREFIX = "replies1-";

  private static final int PLACE_BYTES = ReplyDigest.BYTES + Integer.BYTES;
  private static final int PER_PAGE = 1 << 8;

  private final HostFiles files;
  private final NumberedFiles parts;
  private final NumberedFiles formerParts;
  private final boolean hasFormerParts;
  private final Consumer<Count> counts;

  /** The digests from the request {@link #pageFrom} on, and the range of the unwritten ones. */
  private final ReplyDigest[] page = new ReplyDigest[PER_PAGE];

  private long pageFrom = -1;
  private int dirtyFrom = PER_PAGE;
  private int dirtyTo;

  public DigestFiles(HostFiles files, Consumer<Count> counts) {
    this.files = files;
    this.parts = new NumberedFiles(files, PREFIX);
    this.formerParts = new NumberedFiles(files, FORMER_PREFIX);
    this.hasFormerParts = !formerParts.list().isEmpty();
    this.counts = counts;
  }

  /** Deletes the digests of the requests after this one. */
  public static void dropAfter(HostFiles files, long number) {
    truncate(new NumberedFiles(files, PREFIX), PLACE_BYTES, number);
    truncate(new NumberedFiles(files, FORMER_PREFIX), ReplyDigest.BYTES, number);
  }

  private static void truncate(NumberedFiles parts, int placeBytes, long last) {
    for (long first : parts.list()) {
      parts.files().truncate(parts.name(first), Math.max(0, last + 1 - first) * placeBytes);
    }
  }

  /** Deletes the files that have only requests before this one. */
  public void dropBefore(long number) {
    parts.list().headSet(number - PER_FILE, true).forEach(parts::delete);
    formerParts.list().headSet(number - PER_FILE, true).forEach(formerParts::delete);
  }

  public ReplyDigest get(long number) {
    return page[turnTo(number)];
  }

  public void put(long number, ReplyDigest digest) {
    int index = turnTo(number);
    page[index] = digest;
    dirtyFrom = Math.min(dirtyFrom, index);
    dirtyTo = Math.max(dirtyTo, index + 1);
  }

  /** Reads the page of this request, and returns the request's index in the page. */
  private int turnTo(long number) {
    int index = (int) (number % PER_PAGE);
    if (number - index != pageFrom) {
      flush();
      pageFrom = number - index;
      readPage();
    }
    return index;
  }

  private void readPage() {
    Arrays.fill(page, ReplyDigest.NONE);
    if (hasFormerParts) {
      ByteBuffer in = read(formerParts, ReplyDigest.BYTES);
      for (int index = 0; in.remaining() >= ReplyDigest.BYTES; index++) {
        page[index] = ReplyDigest.get(in);
      }
    }
    ByteBuffer in = read(parts, PLACE_BYTES);
    for (int index = 0; in.remaining() >= PLACE_BYTES; index++) {
      ReplyDigest digest = ReplyDigest.get(in);
      if (checksumOfLastDigest(in) == in.getInt()) {
        page[index] = digest;
      } else if (!digest.equals(ReplyDigest.NONE)) {
        counts.accept(Count.DIGEST_DAMAGED);
      }
    }
  }

  private ByteBuffer read(NumberedFiles from, int placeBytes) {
    return ByteBuffer.wrap(
        files.read(fileOfPage(from), pageFrom % PER_FILE * placeBytes, PER_PAGE * placeBytes));
  }

  private String fileOfPage(NumberedFiles among) {
    return among.name(pageFrom - pageFrom % PER_FILE);
  }

  private static int checksumOfLastDigest(ByteBuffer buffer) {
    CRC32C crc = new CRC32C();
    crc.update(buffer.slice(buffer.position() - ReplyDigest.BYTES, ReplyDigest.BYTES));
    return (int) crc.getValue();
  }

  public void flush() {
    if (dirtyFrom >= dirtyTo) {
      return;
    }
    ByteBuffer out = ByteBuffer.allocate((dirtyTo - dirtyFrom) * PLACE_BYTES);
    for (int index = dirtyFrom; index < dirtyTo; index++) {
      page[index].put(out).putInt(checksumOfLastDigest(out));
    }
    long at = (pageFrom % PER_FILE + dirtyFrom) * PLACE_BYTES;
    if (!files.write(fileOfPage(parts), at, out.array())) {
      counts.accept(Count.DIGESTS_NOT_KEPT);
    }
    dirtyFrom = PER_PAGE;
    dirtyTo = 0;
  }
}
