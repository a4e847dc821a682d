package io.quorate.hosts.site;

import io.quorate.hosts.driver.HostOutput;
import java.util.Arrays;

/** What a switch must still know of one local host after its own restart. */
@SuppressWarnings("EnumOrdinal") // The layout of the registers.
public final class HostRegisters {

  public enum Field {
    /** The stage that the host is in, such as receiving the log or waiting for a new server. */
    PHASE,
    /** Counts the times that the host's state was found wrong. */
    EPOCH,
    /** The server's socket, as a look names it. */
    SOCKET,
    /** The host's count of datagrams, less the requests that its server has read. */
    SURPLUS,
    /** The offset of the next entry to send, and the number of the last request before it. */
    SENT,
    SENT_NUMBER,
    /** The same for the first entry that the server is not known to have read. */
    READ,
    READ_NUMBER,
    /** Replies to the requests below this offset are withheld. */
    COUNTS_FROM,
    /** Whether the server has replied yet, and whether its replies repeat the requests' ids. */
    REPLIES,
    /** 1 if a reply was seen to have several datagrams. */
    HAS_LONG_REPLIES,
    /**
     * Whether the server may still answer a request that it has already read: 0 for yes, {@code
     * Long.MAX_VALUE} for no.
     */
    UNANSWERED,
    /**
     * Three facts about the link to the host. Bit 0 says that a resent request may arrive twice.
     * The top bit says that a replay is under way. The bits between hold the number of pings that
     * the host should have counted once all of the switch's pings have arrived.
     */
    LINK
  }

  /** In deterministic mode, the time at which the server's next timer expires. */
  public static final Field TIMER = Field.UNANSWERED;

  /**
   * In deterministic mode, the number of the last request or clock tick that a server on the host
   * has finished.
   */
  public static final Field FINISHED = Field.SURPLUS;

  /**
   * In deterministic mode, an upper bound on the number of the last request or clock tick that a
   * local server has finished. A power cut may have lost the exact number.
   */
  public static final Field PERHAPS_FINISHED = Field.REPLIES;

  /**
   * In deterministic mode, the log offset at which the data files that the server started from were
   * saved.
   */
  public static final Field BASE = Field.SENT;

  public static final int COUNT = Field.values().length;

  private static final long REPLAYING = Long.MIN_VALUE;

  private final HostOutput output;
  private final int first;

  /** A copy, because the registers are read for every packet and live in a mapped file. */
  private final long[] values = new long[COUNT];

  public HostRegisters(HostOutput output, int first) {
    this.output = output;
    this.first = first;
    Arrays.setAll(values, index -> output.register(first + index));
  }

  public long get(Field field) {
    return values[field.ordinal()];
  }

  /** True while a request that was sent again may arrive twice. */
  public boolean fearsCopy() {
    return (get(Field.LINK) & 1) != 0;
  }

  public void setFearsCopy(boolean fearsCopy) {
    set(Field.LINK, (get(Field.LINK) & ~1L) | (fearsCopy ? 1 : 0));
  }

  /**
   * The value that the host's ICMP echo counter will have once all of the switch's pings arrive.
   */
  public long expectedProbes() {
    return (get(Field.LINK) & ~REPLAYING) >>> 1;
  }

  public void setExpectedProbes(long count) {
    set(Field.LINK, (count << 1) | (get(Field.LINK) & (REPLAYING | 1)));
  }

  /** True from the start of a replay of packets until all replayed replies have been verified. */
  public boolean isReplaying() {
    return (get(Field.LINK) & REPLAYING) != 0;
  }

  public void setReplaying(boolean isReplaying) {
    set(Field.LINK, (get(Field.LINK) & ~REPLAYING) | (isReplaying ? REPLAYING : 0));
  }

  public void set(Field field, long value) {
    if (values[field.ordinal()] != value) {
      output.setRegister(first + field.ordinal(), value);
      values[field.ordinal()] = value;
    }
  }
}
