package io.quorate.fabric.hosts.log;

import io.quorate.fabric.hosts.driver.HostFiles;
import io.quorate.fabric.hosts.driver.HostOutput.Count;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The files in which a member stores hashes (digests) of the servers' replies, against which
 * replays are checked. Each request has one fixed-size record.
 *
 * <p>Each record has a checksum, because members share their digests and a damaged one would fail
 * every host's replay. No record spans two disk sectors, so a power cut cannot tear a record.
 */
public final class DigestFiles {

  public static final int PER_FILE = 1 << 16;

  /**
   * The format version of newly written files of reply hashes. Versions 1 and 2 hold only one hash
   * per request, and version 1 has no checksums. Files of older versions are still read for the
   * requests that newer files lack.
   */
  private static final int FORMAT = 3;

  private static final int PLACE_BYTES = Testimony.BYTES + Integer.BYTES;
  private static final int PER_PAGE = 1 << 8;

  private final HostFiles files;
  private final NumberedFiles parts;

  /** The file format versions to read: older ones found on disk, and then the current one. */
  private final int[] formats;

  private final Consumer<Count> counts;

  /** The digests from the request {@link #pageFrom} on, and the range of the unwritten ones. */
  private final Testimony[] page = new Testimony[PER_PAGE];

  private long pageFrom = -1;
  private int dirtyFrom = PER_PAGE;
  private int dirtyTo;

  public DigestFiles(HostFiles files, Consumer<Count> counts) {
    this.files = files;
    this.parts = parts(files, FORMAT);
    this.formats =
        IntStream.rangeClosed(1, FORMAT)
            .filter(each -> each == FORMAT || !parts(files, each).list().isEmpty())
            .toArray();
    this.counts = counts;
  }

  private static NumberedFiles parts(HostFiles files, int format) {
    return new NumberedFiles(files, "replies" + format + "-");
  }

  private static int placeBytes(int format) {
    return switch (format) {
      case 1 -> ReplyDigest.BYTES;
      case 2 -> ReplyDigest.BYTES + Integer.BYTES;
      default -> PLACE_BYTES;
    };
  }

  /** Deletes the digests of the requests after this one. */
  public static void dropAfter(HostFiles files, long number) {
    for (int format = 1; format <= FORMAT; format++) {
      truncate(parts(files, format), placeBytes(format), number);
    }
  }

  private static void truncate(NumberedFiles parts, int placeBytes, long last) {
    for (long first : parts.list()) {
      parts.files().truncate(parts.name(first), Math.max(0, last + 1 - first) * placeBytes);
    }
  }

  /**
   * Rewrites the files that hold the reply hashes of this request and all later ones, so that the
   * next sync covers those files. Linux does not retry the writes of a failed sync.
   */
  public void rewriteFrom(long number) {
    parts.list().tailSet(number - PER_FILE, false).forEach(each -> files.rewrite(parts.name(each)));
  }

  /** Deletes the files that have only requests before this one. */
  public void dropBefore(long number) {
    for (int format : formats) {
      NumberedFiles all = parts(files, format);
      all.list().headSet(number - PER_FILE, true).forEach(all::delete);
    }
  }

  public Testimony get(long number) {
    return page[turnTo(number)];
  }

  public void put(long number, Testimony testimony) {
    int index = turnTo(number);
    page[index] = testimony;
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
    Arrays.fill(page, Testimony.NONE);
    for (int format : formats) {
      ByteBuffer in = read(parts(files, format), placeBytes(format));
      for (int index = 0; in.remaining() >= placeBytes(format); index++) {
        Testimony stored = format == FORMAT ? Testimony.get(in) : Testimony.of(ReplyDigest.get(in));
        if (format == 1 || checksumOfPlace(in, format) == in.getInt()) {
          page[index] = stored;
        } else if (!stored.equals(Testimony.NONE)) {
          counts.accept(Count.DIGEST_DAMAGED);
        }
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

  /** The CRC-32C of the record that ends at the buffer's position. */
  private static int checksumOfPlace(ByteBuffer buffer, int format) {
    int bytes = placeBytes(format) - Integer.BYTES;
    CRC32C crc = new CRC32C();
    crc.update(buffer.slice(buffer.position() - bytes, bytes));
    return (int) crc.getValue();
  }

  public void flush() {
    if (dirtyFrom >= dirtyTo) {
      return;
    }
    ByteBuffer out = ByteBuffer.allocate((dirtyTo - dirtyFrom) * PLACE_BYTES);
    for (int index = dirtyFrom; index < dirtyTo; index++) {
      page[index].put(out).putInt(checksumOfPlace(out, FORMAT));
    }
    long at = (pageFrom % PER_FILE + dirtyFrom) * PLACE_BYTES;
    if (!files.write(fileOfPage(parts), at, out.array())) {
      counts.accept(Count.DIGESTS_NOT_KEPT);
    }
    dirtyFrom = PER_PAGE;
    dirtyTo = 0;
  }
}
