package io.quorate.hosts.log;

import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One delivered value in a {@link PacketLog}. Every member derives the same bytes for it, so an
 * entry's offset names a request at all switches. docs/internals/wire-format.md has the layout.
 *
 * @param position where Paxos has ordered it
 * @param isLast true if its slot has no further value
 * @param number how many entries up to and including this one are requests or ticks
 * @param original for a {@link Kind#RETRY}, the offset of the request that it repeats; for a step
 *     with a clock, the time of the step before
 * @param packet a whole UDP packet from its IPv4 header on, a {@link RequestPiece}, a {@link
 *     Ruling}, or nothing
 * @param clock null unless the log began with a tick
 * @param view the view after this entry; null if the hosts of the first view vote, and did so
 *     before
 */
@SuppressWarnings({"ArrayRecordComponent", "EnumOrdinal"}) // Never compared; kinds are only added.
public record LogEntry(
    Position position,
    boolean isLast,
    Kind kind,
    long number,
    long original,
    byte[] packet,
    @Nullable Clock clock,
    @Nullable View view) {
  static final int HEADER_BYTES = 36;
  private static final int CLOCK_BYTES = 3 * Long.BYTES;
  public static final int BYTES_MAX =
      HEADER_BYTES + 0xffff + CLOCK_BYTES + 1 + Long.BYTES + Restart.BYTES + View.BYTES;

  /** Beside the kind, the flag for a clock behind the packet. */
  private static final int HAS_CLOCK = 0x80;

  /** The flag for a revision behind the clock. Release 0.5.0 refuses an entry that has it. */
  private static final int HAS_REVISION = 0x40;

  /**
   * Flags for two optional fields of a log entry: the offset at which all servers last restarted
   * from saved files, and the state of such a restart under way. Release 0.6.0 refuses both flags.
   */
  private static final int HAS_BASE = 0x20;

  private static final int HAS_RESTART = 0x10;
  private static final int FLAGS = HAS_CLOCK | HAS_REVISION | HAS_BASE | HAS_RESTART;

  /** The flag for a view behind the packet. Release 0.7.0 refuses an entry that has it. */
  private static final int HAS_VIEW = 0x08;

  private static final int CHECKED_FROM = 2 * Integer.BYTES;

  public enum Kind {
    /**
     * A log entry that is sent to no host: a no-op, a record of the progress of a restart of all
     * servers, or a Paxos value that was not executed.
     */
    NOTHING,
    /** Part of a long request that is not complete yet. */
    PIECE,
    /** What the hosts get. */
    REQUEST,
    /** A client's repetition of a request, which the hosts do not get. */
    RETRY,
    /** Moves the clock of hosts that get {@link Step}s. */
    TICK,
    /** A {@link Ruling} on an earlier step. */
    RULING,
    /** No-ops in several slots. Its packet is the number of those slots, in four bytes. */
    RANGE
  }

  /**
   * What all servers share in deterministic mode: the time, the random seed and the version of the
   * mode's behaviour. The time is the highest timestamp in the log so far.
   *
   * @param base the log offset at which the data files that the servers started from were saved; 0
   *     for the service's initial files
   * @param restart the restart of all servers from saved files that is under way, or null
   */
  public record Clock(
      long timeNs, Step.Seed seed, int revision, long base, @Nullable Restart restart) {
    /** Creates the clock for a log whose servers have never restarted from saved files. */
    public Clock(long timeNs, Step.Seed seed, int revision) {
      this(timeNs, seed, revision, 0, null);
    }

    public Clock at(long otherNs) {
      return new Clock(otherNs, seed, revision, base, restart);
    }

    /** As {@link Step#start}, for a server that is to begin with this clock. */
    public Step start(int host, long number, int tcpPort) {
      return Step.start(host, number, timeNs, seed, tcpPort, revision);
    }

    /** The first revision has no byte. */
    ByteBuffer put(ByteBuffer out) {
      if (base > 0) {
        out.putLong(base);
      }
      if (restart != null) {
        restart.put(out);
      }
      out.putLong(timeNs).putLong(seed.high()).putLong(seed.low());
      return revision == Revision.FIRST ? out : out.put((byte) revision);
    }

    /**
     * Decodes the time, random seed and restart state that a log entry carries in deterministic
     * mode. The entry's flags say which optional fields are present.
     */
    static Clock get(ByteBuffer in, int flags, long startNs) {
      long base = (flags & HAS_BASE) == 0 ? 0 : in.getLong();
      Restart restart = (flags & HAS_RESTART) == 0 ? null : Restart.get(in, startNs);
      long timeNs = in.getLong();
      Step.Seed seed = new Step.Seed(in.getLong(), in.getLong());
      return new Clock(
          timeNs,
          seed,
          in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : Revision.FIRST,
          base,
          restart);
    }
  }

  /** A slot, and an index in that slot's batch. */
  public record Position(long slot, int index) implements Comparable<Position> {

    public static final Position FIRST = new Position(0, 0);

    public boolean isBefore(Position other) {
      return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Position other) {
      return slot == other.slot
          ? Integer.compare(index, other.index)
          : Long.compare(slot, other.slot);
    }
  }

  /** An entry on which all hosts vote. */
  public LogEntry(
      Position position,
      boolean isLast,
      Kind kind,
      long number,
      long original,
      byte[] packet,
      @Nullable Clock clock) {
    this(position, isLast, kind, number, original, packet, clock, null);
  }

  LogEntry withView(View next) {
    return new LogEntry(position, isLast, kind, number, original, packet, clock, next);
  }

  /** An entry without a clock. */
  public LogEntry(
      Position position, boolean isLast, Kind kind, long number, long original, byte[] packet) {
    this(position, isLast, kind, number, original, packet, null);
  }

  /** True if the hosts get it. */
  public boolean isStep() {
    return kind == Kind.REQUEST || kind == Kind.TICK;
  }

  /** The clock as the entries before this one have left it. */
  @Nullable Clock clockBefore() {
    return clock != null && isStep() ? clock.at(original) : clock;
  }

  /** What the host with this address gets for a step with a clock. */
  public Step step(int host) {
    Clock now = Objects.requireNonNull(clock);
    if (kind == Kind.TICK) {
      return Step.without(Step.Kind.TICK, host, number, now.timeNs(), now.seed());
    }
    Request request = Request.of(0, this);
    return new Step(
        Step.Kind.REQUEST,
        host,
        number,
        now.timeNs(),
        now.seed(),
        Request.address(request.socket()),
        Request.port(request.socket()),
        Request.destinationPort(packet),
        request.payload());
  }

  /** The position of the following entry. */
  Position next() {
    return isLast
        ? new Position(
            position.slot() + (kind == Kind.RANGE ? ByteBuffer.wrap(packet).getInt() : 1), 0)
        : new Position(position.slot(), position.index() + 1);
  }

  public int length() {
    return HEADER_BYTES
        + packet.length
        + (view == null ? 0 : View.BYTES)
        + clockBytes(clockFlags());
  }

  private int clockFlags() {
    if (clock == null) {
      return 0;
    }
    return HAS_CLOCK
        | (clock.revision() == Revision.FIRST ? 0 : HAS_REVISION)
        | (clock.base() > 0 ? HAS_BASE : 0)
        | (clock.restart() == null ? 0 : HAS_RESTART);
  }

  private static int clockBytes(int flags) {
    return (flags == 0 ? 0 : CLOCK_BYTES)
        + ((flags & HAS_REVISION) == 0 ? 0 : 1)
        + ((flags & HAS_BASE) == 0 ? 0 : Long.BYTES)
        + ((flags & HAS_RESTART) == 0 ? 0 : Restart.BYTES);
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(length());
    out.putInt(length()).putInt(0).putLong(position.slot()).putShort((short) position.index());
    out.put((byte) (isLast ? 1 : 0));
    out.put((byte) (kind.ordinal() | clockFlags() | (view == null ? 0 : HAS_VIEW)));
    // A restart's entries are no steps and no retries, so the field is free.
    Restart restart = clock == null ? null : clock.restart();
    out.putLong(number).putLong(restart == null ? original : restart.startNs()).put(packet);
    if (view != null) {
      view.put(out);
    }
    if (clock != null) {
      clock.put(out);
    }
    return out.putInt(Integer.BYTES, checksum(out.array(), 0, length())).array();
  }

  /** The length that the entry at this offset states; 0 if even that is cut off. */
  public static int statedLength(byte[] bytes, int at) {
    return bytes.length - at < Integer.BYTES ? 0 : ByteBuffer.wrap(bytes).getInt(at);
  }

  /** The entry at this offset; null if it is cut short or damaged. */
  public static @Nullable LogEntry decode(byte[] bytes, int at) {
    int length = statedLength(bytes, at);
    if (length < HEADER_BYTES || length > bytes.length - at) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, at + Integer.BYTES, length - Integer.BYTES);
    if (in.getInt() != checksum(bytes, at, length)) {
      return null;
    }
    Position position = new Position(in.getLong(), Short.toUnsignedInt(in.getShort()));
    boolean isLast = in.get() != 0;
    int flagged = Byte.toUnsignedInt(in.get());
    int flags = flagged < HAS_CLOCK ? 0 : flagged & FLAGS;
    int kind = (flagged - flags) & ~HAS_VIEW;
    int viewBytes = (flagged & HAS_VIEW) == 0 ? 0 : View.BYTES;
    long number = in.getLong();
    long original = in.getLong();
    if (kind >= Kind.values().length || in.remaining() < viewBytes + clockBytes(flags)) {
      return null;
    }
    byte[] packet = new byte[in.remaining() - viewBytes - clockBytes(flags)];
    in.get(packet);
    View view = viewBytes == 0 ? null : View.get(in);
    Clock clock = flags == 0 ? null : Clock.get(in, flags, original);
    original = (flags & HAS_RESTART) == 0 ? original : 0;
    LogEntry entry =
        new LogEntry(position, isLast, Kind.values()[kind], number, original, packet, clock, view);
    return entry.length() == length && entry.isSound() ? entry : null;
  }

  /**
   * Release 0.5.0 logs the first tick of a later revision as a request; see {@link Stamps}. Such an
   * entry counts as damaged, so that no member copies it, and an upgrade replaces it.
   */
  private boolean isSound() {
    return switch (kind) {
      case NOTHING, PIECE -> true;
      case REQUEST, RETRY -> Request.isDatagram(packet) && !Stamps.isTick(packet);
      case RANGE -> packet.length == Integer.BYTES && ByteBuffer.wrap(packet).getInt() > 1;
      case TICK -> clock != null;
      case RULING -> clock != null && Ruling.decode(packet) != null;
    };
  }

  static int checksum(byte[] bytes, int at, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, at + CHECKED_FROM, length - CHECKED_FROM);
    return (int) crc.getValue();
  }
}
