package io.quorate.node.engine;

/**
 * The format numbers of frames and stored data. A group uses a format only after all its members
 * support it. Format 1 keeps to version 1 of the Paxos messages; format 2 adds long commands;
 * format 3 adds further kinds of commands and frames, and logged time; format 4 adds ranges of
 * no-ops.
 */
public final class Formats {

  public static final int OLDEST = 1;
  public static final int SECOND = 2;
  public static final int THIRD = 3;
  public static final int FOURTH = 4;
  public static final int NEWEST = FOURTH;

  /** With its headers, this much fits the 16-bit length of a version 1 message. */
  public static final int SHORT_BYTES_MAX = 63 << 10;

  public static final int COMMAND_BYTES_MAX = 2 << 20;

  /** The longest command, with room for its headers. */
  public static final int VALUE_BYTES_MAX = COMMAND_BYTES_MAX + (1 << 10);

  private Formats() {}

  public static int commandBytesMax(int format) {
    return format == OLDEST ? SHORT_BYTES_MAX : COMMAND_BYTES_MAX;
  }

  /** Returns the format, or throws if it is above what this node supports. */
  public static int require(int format, int supported) {
    if (format < OLDEST || format > supported) {
      throw new IllegalArgumentException(
          "format %s is in use, but this node supports only formats %s to %s"
              .formatted(format, OLDEST, supported));
    }
    return format;
  }
}
