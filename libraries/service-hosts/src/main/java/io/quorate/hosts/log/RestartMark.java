package io.quorate.hosts.log;

import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos value that begins, advances or cancels a restart of all servers from one server's data
 * files. Such a value may be ordered late or twice. docs/internals/wire-format.md has the layout.
 */
@SuppressWarnings("EnumOrdinal") // Enum ordinals are safe to store: constants are only added.
public sealed interface RestartMark {
  /** The type byte that begins every Paxos value about a restart of the servers, and no other. */
  byte FIRST_BYTE = 0x31;

  /**
   * The Paxos value that begins a restart of all servers from one server's data files. The value is
   * ignored if such a restart is already under way.
   *
   * @param source the member that saves the files of one of its hosts
   * @param copies how many members must store those files
   * @param isHeld true if the new servers are to wait for the next start of the fabric
   * @param seed the new servers' seed, so that they repeat no random bytes of the former servers
   * @param revision the version of deterministic mode that the new servers run
   */
  record Plan(int source, int copies, boolean isHeld, Step.Seed seed, int revision)
      implements RestartMark {
    static final int BYTES = 2 * Short.BYTES + 2 + 2 * Long.BYTES;

    ByteBuffer put(ByteBuffer out) {
      out.putChar((char) source).putChar((char) copies).put((byte) (isHeld ? 1 : 0));
      return out.putLong(seed.high()).putLong(seed.low()).put((byte) revision);
    }

    static Plan get(ByteBuffer in) {
      return new Plan(
          in.getChar(),
          in.getChar(),
          in.get() != 0,
          new Step.Seed(in.getLong(), in.getLong()),
          Byte.toUnsignedInt(in.get()));
    }
  }

  /** A switch's progress report on the server restart that began in this Paxos slot. */
  record Progress(long slot, int node, Stage stage) implements RestartMark {
    private static final int BYTES = Long.BYTES + Short.BYTES + 1;
  }

  /**
   * Gives the new servers of the restart that is under way another start time or revision. The new
   * seed tells them from servers that have started before.
   *
   * @param formerSeed the low half of the seed that is replaced; any other restart ignores the
   *     value
   */
  record Amendment(long formerSeed, long timeNs, Step.Seed seed, int revision)
      implements RestartMark {
    private static final int BYTES = 4 * Long.BYTES + 1;

    private static @Nullable Amendment get(ByteBuffer in) {
      Amendment read =
          new Amendment(
              in.getLong(),
              in.getLong(),
              new Step.Seed(in.getLong(), in.getLong()),
              Byte.toUnsignedInt(in.get()));
      return read.timeNs > 0 && Stamps.isTime(read.timeNs) && read.revision >= Revision.FIRST
          ? read
          : null;
    }
  }

  enum Stage {
    /** The reporting switch has the saved server files safely on its disk. */
    STORED,
    /** A server at the reporting switch has started from the saved files. */
    STARTED,
    /**
     * The restart of all servers from saved files is cancelled, and the old servers keep running.
     */
    CANCELLED
  }

  default byte[] encode() {
    return switch (this) {
      case Plan plan -> plan.put(ByteBuffer.allocate(1 + Plan.BYTES).put(FIRST_BYTE)).array();
      case Amendment(long formerSeed, long timeNs, Step.Seed seed, int revision) ->
          ByteBuffer.allocate(1 + Amendment.BYTES)
              .put(FIRST_BYTE)
              .putLong(formerSeed)
              .putLong(timeNs)
              .putLong(seed.high())
              .putLong(seed.low())
              .put((byte) revision)
              .array();
      case Progress(long slot, int node, Stage stage) ->
          ByteBuffer.allocate(1 + Progress.BYTES)
              .put(FIRST_BYTE)
              .putLong(slot)
              .putChar((char) node)
              .put((byte) stage.ordinal())
              .array();
    };
  }

  /** Parses a Paxos value about a restart of the servers; returns null for any other value. */
  static @Nullable RestartMark decode(byte[] value) {
    if (value.length == 0 || value[0] != FIRST_BYTE) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(value).position(1);
    if (in.remaining() == Plan.BYTES) {
      return Plan.get(in);
    }
    if (in.remaining() == Amendment.BYTES) {
      return Amendment.get(in);
    }
    int stage = Byte.toUnsignedInt(value[value.length - 1]);
    return in.remaining() == Progress.BYTES && stage < Stage.values().length
        ? new Progress(in.getLong(), in.getChar(), Stage.values()[stage])
        : null;
  }
}
