package io.quorate.fabric.export;

import io.quorate.base.file.BadFile;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the exported datagrams of a capture (draft-ietf-opsawg-pcap and -pcapng), which may be
 * compressed with gzip. Memory does not grow with the file.
 */
public final class CaptureReader {
  private static final int PCAP_MICROSECONDS = 0xa1b2c3d4;
  private static final int PCAP_NANOSECONDS = 0xa1b23c4d;
  private static final int SECTION_HEADER = 0x0a0d0d0a;
  private static final int BYTE_ORDER_MAGIC = 0x1a2b3c4d;
  private static final int INTERFACE_DESCRIPTION = 1;
  private static final int OLD_PACKET = 2;
  private static final int SIMPLE_PACKET = 3;
  private static final int INTERFACE_STATISTICS = 5;
  private static final int ENHANCED_PACKET = 6;
  private static final int IF_TSRESOL = 9;
  private static final int IF_TSOFFSET = 14;
  private static final int ISB_STARTTIME = 2;
  private static final int ISB_ENDTIME = 3;

  /** Larger lengths and counts are damage. */
  private static final int BLOCK_BYTES_MAX = 16 << 20;

  private static final int INTERFACES_MAX = 1 << 20;
  private static final int BUFFER_BYTES = 1 << 16;

  private record Interface(int linkType, double tickNs, long offsetNs) {
    long timeNs(ByteBuffer block, int at) {
      long ticks = (long) block.getInt(at) << 32 | Integer.toUnsignedLong(block.getInt(at + 4));
      boolean whole = tickNs >= 1 && tickNs == Math.rint(tickNs);
      return offsetNs + (whole ? ticks * (long) tickNs : (long) (ticks * tickNs));
    }
  }

  private final Path file;
  private final DatagramSink sink;
  private final Statistics statistics;
  private final CapturedPackets packets;
  private final List<Interface> interfaces = new ArrayList<>();
  private ByteOrder order = ByteOrder.BIG_ENDIAN;
  private boolean recognised;
  private long lastNs;

  private CaptureReader(Path file, DatagramSink sink, Statistics statistics) {
    this.file = file;
    this.sink = sink;
    this.statistics = statistics;
    this.packets = new CapturedPackets(sink, statistics);
  }

  /** As {@link #read(Path, DatagramSink, Statistics)}, without the counts. */
  public static void read(Path file, DatagramSink sink) {
    read(file, sink, new Statistics());
  }

  /**
   * Reads up to the end or the first damage, and counts what it cannot give to the sink.
   *
   * @throws BadFile if the file is not a capture
   */
  public static void read(Path file, DatagramSink sink, Statistics statistics) {
    new CaptureReader(file, sink, statistics).read();
  }

  private void read() {
    if (!Files.isRegularFile(file)) {
      throw bad(Files.exists(file) ? "is not a regular file" : "does not exist");
    }
    try (InputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        InputStream in = uncompressed(raw)) {
      int magic = take(in, 4).getInt(0);
      if (magic == SECTION_HEADER) {
        pcapng(in);
      } else {
        pcap(in, magic);
      }
    } catch (EOFException | ZipException | IndexOutOfBoundsException e) {
      if (!recognised) {
        throw bad("is not a capture, or ends within its header");
      }
      statistics.add(Statistic.CUT_CAPTURES, 1);
    } catch (IOException e) {
      throw bad("cannot be read");
    }
    packets.finish();
  }

  private static InputStream uncompressed(InputStream raw) throws IOException {
    raw.mark(2);
    boolean gzip = (raw.read() | raw.read() << 8) == GZIPInputStream.GZIP_MAGIC;
    raw.reset();
    return gzip ? new BufferedInputStream(new GZIPInputStream(raw, BUFFER_BYTES)) : raw;
  }

  private BadFile bad(String what) {
    return BadFile.whole(
        file.toString(),
        what,
        "give a pcap or pcapng capture as tcpdump -w writes it, or its gzip");
  }

  private ByteBuffer take(InputStream in, int count) throws IOException {
    byte[] bytes = count < 0 || count > BLOCK_BYTES_MAX ? new byte[0] : in.readNBytes(count);
    if (bytes.length != count) {
      throw new EOFException();
    }
    return ByteBuffer.wrap(bytes).order(order);
  }

  private static boolean hasMore(InputStream in) throws IOException {
    in.mark(1);
    boolean more = in.read() >= 0;
    in.reset();
    return more;
  }

  private void pcap(InputStream in, int start) throws IOException {
    order = start >>> 24 == 0xa1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    int magic = order == ByteOrder.BIG_ENDIAN ? start : Integer.reverseBytes(start);
    if (magic != PCAP_MICROSECONDS && magic != PCAP_NANOSECONDS) {
      throw bad("is not a capture");
    }
    int linkType = take(in, 20).getInt(16) & 0xffff;
    long tickNs = magic == PCAP_NANOSECONDS ? 1 : 1_000;
    recognised = true;
    while (hasMore(in)) {
      ByteBuffer header = take(in, 16);
      lastNs = Integer.toUnsignedLong(header.getInt(0)) * 1_000_000_000 + header.getInt(4) * tickNs;
      packet(linkType, take(in, header.getInt(8)), 0, header.getInt(8));
    }
  }

  private void pcapng(InputStream in) throws IOException {
    section(in);
    recognised = true;
    while (hasMore(in)) {
      int type = take(in, 4).getInt(0);
      if (type == SECTION_HEADER) {
        section(in);
      } else {
        int bytes = take(in, 4).getInt(0);
        block(type, body(in, bytes, 12));
      }
    }
  }

  private void section(InputStream in) throws IOException {
    ByteBuffer header = take(in, 8);
    order =
        header.get(4) == BYTE_ORDER_MAGIC >>> 24 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    body(in, header.order(order).getInt(0), 16);
    interfaces.clear();
  }

  /** Reads the rest of a block, which ends with its length again. */
  private ByteBuffer body(InputStream in, int blockBytes, int framingBytes) throws IOException {
    ByteBuffer body = take(in, blockBytes - framingBytes);
    if (take(in, 4).getInt(0) != blockBytes || interfaces.size() > INTERFACES_MAX) {
      throw new EOFException();
    }
    return body;
  }

  private void block(int type, ByteBuffer body) {
    switch (type) {
      case INTERFACE_DESCRIPTION ->
          interfaces.add(new Interface(body.getChar(0), tickNs(body), offsetNs(body)));
      case ENHANCED_PACKET, OLD_PACKET -> {
        Interface on = interfaces.get(type == OLD_PACKET ? body.getChar(0) : body.getInt(0));
        lastNs = on.timeNs(body, 4);
        packet(on.linkType, body, 20, body.getInt(12));
      }
      case SIMPLE_PACKET ->
          packet(interfaces.get(0).linkType, body, 4, Math.min(body.getInt(0), body.limit() - 4));
      case INTERFACE_STATISTICS -> {
        Interface on = interfaces.get(body.getInt(0));
        ByteBuffer start = option(body, 12, ISB_STARTTIME);
        ByteBuffer end = option(body, 12, ISB_ENDTIME);
        if (start != null && end != null) {
          sink.observed(on.timeNs(start, 0), on.timeNs(end, 0));
        }
      }
      default -> {}
    }
  }

  private double tickNs(ByteBuffer description) {
    ByteBuffer option = option(description, 8, IF_TSRESOL);
    int resolution = option == null ? 6 : option.get(0);
    return 1e9 / StrictMath.pow(resolution < 0 ? 2 : 10, resolution & 0x7f);
  }

  private long offsetNs(ByteBuffer description) {
    ByteBuffer seconds = option(description, 8, IF_TSOFFSET);
    return seconds == null ? 0 : seconds.getLong(0) * 1_000_000_000;
  }

  private @Nullable ByteBuffer option(ByteBuffer body, int from, int code) {
    for (int at = from; at + 4 <= body.limit(); at += 4 + ((body.getChar(at + 2) + 3) & ~3)) {
      if (body.getChar(at) == code) {
        return body.slice(at + 4, body.getChar(at + 2)).order(order);
      }
    }
    return null;
  }

  private void packet(int linkType, ByteBuffer block, int from, int bytes) {
    Objects.checkFromIndexSize(from, bytes, block.limit());
    int start = block.arrayOffset() + from;
    packets.accept(lastNs, linkType, new Cursor(block.array(), start, start + bytes));
  }
}
