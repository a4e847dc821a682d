package io.quorate.hosts.step;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Several {@link Step}s or {@link StepReport}s in one datagram, which under load saves most of the
 * system calls on both sides. docs/internals/wire-format.md has the layout.
 */
public final class Bundle {

  /** So that one fits a frame of an ordinary link. */
  private static final int BYTES_MAX = 1_400;

  /** "QB" and the format's number. */
  private static final int MARK = 0x5142_0100;

  private Bundle() {}

  /** The parts of a datagram; the datagram itself unless it is a well-formed bundle. */
  public static List<byte[]> split(byte[] datagram) {
    ByteBuffer in = ByteBuffer.wrap(datagram);
    if (datagram.length <= Integer.BYTES || in.getInt() != MARK) {
      return List.of(datagram);
    }
    List<byte[]> parts = new ArrayList<>();
    while (in.hasRemaining()) {
      int length = in.remaining() < Short.BYTES ? -1 : Short.toUnsignedInt(in.getShort());
      if (length < 0 || length > in.remaining()) {
        return List.of(datagram);
      }
      parts.add(new byte[length]);
      in.get(parts.getLast());
    }
    return parts;
  }

  /** Datagrams with these parts, in their order. A part that is alone is sent as it is. */
  static List<byte[]> join(List<byte[]> parts) {
    return join(parts, BYTES_MAX);
  }

  /** As above, for a link on which a longer datagram would need fragments. */
  public static List<byte[]> join(List<byte[]> parts, int unfragmentedBytes) {
    int most = Math.min(BYTES_MAX, unfragmentedBytes);
    List<byte[]> datagrams = new ArrayList<>();
    for (int from = 0, to; from < parts.size(); from = to) {
      int bytes = Integer.BYTES + Short.BYTES + parts.get(from).length;
      for (to = from + 1;
          to < parts.size() && bytes + Short.BYTES + parts.get(to).length <= most;
          to++) {
        bytes += Short.BYTES + parts.get(to).length;
      }
      datagrams.add(to == from + 1 ? parts.get(from) : of(parts.subList(from, to), bytes));
    }
    return datagrams;
  }

  private static byte[] of(List<byte[]> parts, int bytes) {
    ByteBuffer out = ByteBuffer.allocate(bytes).putInt(MARK);
    parts.forEach(each -> out.putShort((short) each.length).put(each));
    return out.array();
  }

  /** A server's datagrams for one of steps. Only a bundle or a joined step gets bundles. */
  public static List<byte[]> answer(byte[] datagram, Function<Step, List<StepReport>> server) {
    List<byte[]> parts = split(datagram);
    List<byte[]> reports = new ArrayList<>();
    boolean isBundled = parts.size() > 1;
    for (byte[] part : parts) {
      Step step = Step.decode(part);
      if (step != null) {
        isBundled |= step.hasJoinedDatagrams();
        server.apply(step).forEach(each -> reports.add(each.encode()));
      }
    }
    return isBundled ? join(reports) : reports;
  }
}
