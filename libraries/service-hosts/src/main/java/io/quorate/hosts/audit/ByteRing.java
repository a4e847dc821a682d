package io.quorate.hosts.audit;

/** A queue of bytes in one circular array. A position counts all bytes that were ever added. */
final class ByteRing {

  private byte[] ring = {};
  private long start;
  private long end;

  /** Returns the position of the first of these bytes, which must not be empty. */
  long add(byte[] bytes) {
    int neededBytes = Math.toIntExact(end - start + bytes.length);
    if (neededBytes > ring.length) {
      byte[] kept = read(start, (int) (end - start));
      ring = new byte[neededBytes + neededBytes / 2];
      write(start, kept);
    }
    write(end, bytes);
    end += bytes.length;
    return end - bytes.length;
  }

  byte[] read(long position, int length) {
    assert start <= position && position + length <= end : "the ring does not have these bytes";
    byte[] bytes = new byte[length];
    if (length > 0) {
      int at = (int) (position % ring.length);
      int first = Math.min(length, ring.length - at);
      System.arraycopy(ring, at, bytes, 0, first);
      System.arraycopy(ring, 0, bytes, first, length - first);
    }
    return bytes;
  }

  void dropBelow(long position) {
    start = position;
  }

  void clear() {
    start = end;
  }

  private void write(long position, byte[] bytes) {
    int at = (int) (position % ring.length);
    int first = Math.min(bytes.length, ring.length - at);
    System.arraycopy(bytes, 0, ring, at, first);
    System.arraycopy(bytes, first, ring, 0, bytes.length - first);
  }
}
