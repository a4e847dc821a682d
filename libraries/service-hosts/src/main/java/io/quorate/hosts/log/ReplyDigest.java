package io.quorate.hosts.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A summary of the reply to one request, against which a replayed reply is checked.
 * docs/internals/wire-format.md has the layout.
 *
 * @param first the {@link #hash} of the reply's first datagram
 * @param sum the sum of the hashes of all the reply's datagrams
 * @param overlap how many later requests had been ordered when the reply came
 * @param isLate true if part of the reply may come late or never: the server took half a second, or
 *     hosts have sent different numbers of datagrams
 * @param isGapless true if no datagram before the last one was lost; set only for a reply of
 *     several datagrams that certainly belongs to this request
 * @param isMissed true if some host has not seen this reply for this request. That host may have
 *     matched the reply with a later request
 */
@SuppressWarnings("EnumOrdinal") // The stored form.
public record ReplyDigest(
    Source source,
    int first,
    int sum,
    int datagrams,
    int overlap,
    boolean isLate,
    boolean isGapless,
    boolean isMissed) {

  /** Who says so. Only releases up to 0.7.0 have stored the last three. */
  public enum Source {
    NOBODY,
    /** A host has sent a reply that may differ, or that may belong to another request. */
    UNSURE_HOST,
    /** A host that counted. */
    HOST,
    /** Several hosts have given different replies, and no reply has a majority. */
    SEVERAL_HOSTS,
    /** The client's edge, which has passed this reply on although a host differed. */
    EDGE,
    /**
     * Marks a reply hash that the client's switch has recorded without a reliable majority: too few
     * hosts both agreed on the reply and were certain which request it answered. The hash covers
     * the datagrams that a replay must still send, if any.
     */
    UNSURE_EDGE
  }

  public static final int BYTES = 12;
  public static final int OVERLAP_UNKNOWN = 0x3fff;
  public static final ReplyDigest NONE = new ReplyDigest(Source.NOBODY, 0, 0, 0, 0, false);

  /**
   * A placeholder for a reply's hash, which records that a host's switch has seen no reply to the
   * request and has stopped waiting for one.
   */
  public static final ReplyDigest MISSED =
      new ReplyDigest(Source.UNSURE_HOST, 0, 0, 0, OVERLAP_UNKNOWN, false, false, true);

  private static final int DATAGRAMS_BITS = 13;
  private static final int DATAGRAMS_MAX = (1 << DATAGRAMS_BITS) - 1;
  private static final int LATE = 0x8000;
  private static final int WAS_MISSED = 0x4000;
  private static final Source[] SOURCES = Source.values();

  /** The stored sources of gapless digests. Release 0.5.0 ignores such a digest. */
  private static final int GAPLESS_HOST = 6;

  private static final int GAPLESS_EDGE = 7;

  public ReplyDigest {
    isGapless &= datagrams > 1 && (source == Source.HOST || source == Source.EDGE);
  }

  public ReplyDigest(
      Source source, int first, int sum, int datagrams, int overlap, boolean isLate) {
    this(source, first, sum, datagrams, overlap, isLate, false, false);
  }

  public static int hash(byte[] datagram) {
    CRC32C crc = new CRC32C();
    crc.update(datagram);
    return (int) crc.getValue() + datagram.length;
  }

  /**
   * True if this digest describes datagrams that a replaying server must send again. The server may
   * send them in answer to an earlier request.
   */
  public boolean hasReply() {
    return switch (source) {
      case NOBODY, SEVERAL_HOSTS -> false;
      case UNSURE_HOST, HOST, EDGE -> datagrams > 0;
      case UNSURE_EDGE -> sum != 0;
    };
  }

  /**
   * True if the recorded reply is known to answer this very request. In a replay, the same reply to
   * an earlier request is then not accepted in its place.
   */
  public boolean isBinding() {
    return source == Source.HOST || source == Source.EDGE;
  }

  /**
   * Creates a provisional digest of a reply that may be incomplete. The digest is recorded before
   * the reply's datagrams travel on to the client.
   */
  public static ReplyDigest draft(int first, int sum, int datagrams) {
    return new ReplyDigest(Source.UNSURE_HOST, first, sum, datagrams, OVERLAP_UNKNOWN, false);
  }

  public boolean isDraft() {
    return source == Source.UNSURE_HOST && overlap == OVERLAP_UNKNOWN;
  }

  /** True if both are the same reply, whoever says so. */
  public boolean isSameReply(ReplyDigest other) {
    return first == other.first && sum == other.sum && datagrams == other.datagrams;
  }

  private boolean isDraftOf(ReplyDigest longer) {
    return isDraft() && datagrams < longer.datagrams;
  }

  /** This reply, with the other digest's knowledge of when the hosts' replies came. */
  public ReplyDigest timedAs(ReplyDigest other) {
    return new ReplyDigest(
        source, first, sum, datagrams, other.overlap, other.isLate, isGapless, other.isMissed);
  }

  /** What the two say together. Hosts may have seen more or less of the same reply. */
  public ReplyDigest merged(ReplyDigest other) {
    if (source == Source.NOBODY || other.source == Source.NOBODY) {
      return source == Source.NOBODY ? other : this;
    }
    int order =
        source == other.source ? datagrams - other.datagrams : source.compareTo(other.source);
    ReplyDigest better = order >= 0 ? this : other;
    boolean isBeginning = first == other.first && (isDraftOf(other) || other.isDraftOf(this));

    return new ReplyDigest(
        better.source,
        better.first,
        better.sum,
        better.datagrams,
        Math.min(overlap, other.overlap),
        isLate
            || other.isLate
            || (!isBeginning
                && source == other.source
                && order != 0
                && Math.min(datagrams, other.datagrams) > 0),
        better.isGapless || (sum == other.sum && (isGapless || other.isGapless)),
        isMissed || other.isMissed || (sum != other.sum && !isBeginning));
  }

  /** The first four stored bytes, which {@link #first} and {@link #sum} follow. */
  int head() {
    int gapless = source == Source.HOST ? GAPLESS_HOST : GAPLESS_EDGE;
    int kind =
        (isGapless ? gapless : source.ordinal()) << DATAGRAMS_BITS
            | Math.min(datagrams, DATAGRAMS_MAX);
    return kind << Short.SIZE
        | (char) (overlap | (isLate ? LATE : 0) | (isMissed ? WAS_MISSED : 0));
  }

  /** The datagrams of a host's reply with this {@link #head}; 0 for a draft or another source. */
  static int finalDatagrams(int head) {
    int stored = head >>> (Short.SIZE + DATAGRAMS_BITS);
    boolean isFinal =
        stored == Source.UNSURE_HOST.ordinal()
            ? (head & OVERLAP_UNKNOWN) != OVERLAP_UNKNOWN
            : stored == Source.HOST.ordinal() || stored == GAPLESS_HOST;
    return isFinal ? (head >>> Short.SIZE) & DATAGRAMS_MAX : 0;
  }

  public ByteBuffer put(ByteBuffer out) {
    return out.putInt(head()).putInt(first).putInt(sum);
  }

  public static ReplyDigest get(ByteBuffer in) {
    return of(in.getInt(), in.getInt(), in.getInt());
  }

  static ReplyDigest of(int head, int first, int sum) {
    int kind = head >>> Short.SIZE;
    int timing = (char) head;
    int stored = kind >> DATAGRAMS_BITS;
    Source source =
        switch (stored) {
          case GAPLESS_HOST -> Source.HOST;
          case GAPLESS_EDGE -> Source.EDGE;
          default -> SOURCES[stored];
        };
    return source == Source.NOBODY
        ? NONE
        : new ReplyDigest(
            source,
            first,
            sum,
            kind & DATAGRAMS_MAX,
            timing & OVERLAP_UNKNOWN,
            timing >= LATE,
            stored >= GAPLESS_HOST,
            (timing & WAS_MISSED) != 0);
  }
}
