package io.quorate.fabric.export;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Encodes sFlow samples and datagrams. Counters of 32 bits wrap around. */
public final class SflowEncoder {
  public static final int DATAGRAM_HEADER_BYTES = 28;

  /** Room for a sample without its frame header. */
  private static final int SAMPLE_BYTES_MAX = 512;

  private static final int ACL_INGRESS = 1;
  private static final int UNKNOWN = -1;

  /** The state of a sampler when it takes a sample. */
  public record Source(int id, int sequence, int oneIn, int pool, int drops) {}

  /** Where a frame was sampled and where it went; {@link Sflow} has the special interfaces. */
  public record Context(String sampler, int table, int input, int output) {}

  private SflowEncoder() {}

  public static byte[] datagram(int agentIpv4, int sequence, int uptimeMs, List<byte[]> samples) {
    ByteBuffer out =
        ByteBuffer.allocate(
            DATAGRAM_HEADER_BYTES + samples.stream().mapToInt(each -> each.length).sum());
    ints(out, Sflow.VERSION, Sflow.ADDRESS_IPV4, agentIpv4, 0, sequence, uptimeMs, samples.size());
    samples.forEach(out::put);
    return out.array();
  }

  public static byte[] flowSample(Source source, Context context, byte[] frame, int headerBytes) {
    return sample(
        Sflow.FLOW_SAMPLE,
        headerBytes,
        out -> {
          ints(out, source.sequence, source.id, source.oneIn, source.pool, source.drops);
          ints(out, context.input, context.output);
          flowRecords(out, context, frame, headerBytes);
        });
  }

  /** The context's output must be {@link Sflow#discarded}. */
  public static byte[] discardSample(
      Source source, Context context, byte[] frame, int headerBytes) {
    return sample(
        Sflow.DISCARD_SAMPLE,
        headerBytes,
        out -> {
          ints(out, source.sequence, source.id >>> 24, source.id & 0xff_ffff, source.drops);
          ints(out, context.input, 0, context.output & Sflow.INTERNAL);
          flowRecords(out, context, frame, headerBytes);
        });
  }

  public static byte[] counterSample(
      int source, int sequence, List<CounterRecord> records, Map<String, Object> values) {
    return sample(
        Sflow.COUNTER_SAMPLE,
        0,
        out -> {
          ints(out, sequence, source, records.size());
          records.forEach(each -> tagged(out, each.format, body -> each.write(body, values)));
        });
  }

  private static void flowRecords(ByteBuffer out, Context context, byte[] frame, int headerBytes) {
    boolean hasTag =
        frame.length >= Ethernet.HEADER_BYTES + Ethernet.TAG_BYTES
            && Ethernet.isTagType(Ethernet.type(frame));
    int tag = hasTag ? BigEndian.u16(frame, Ethernet.HEADER_BYTES) : 0;
    out.putInt(3);
    tagged(
        out, Sflow.EXTENDED_SWITCH, body -> ints(body, tag & 0xfff, tag >>> 13, UNKNOWN, UNKNOWN));
    tagged(
        out,
        Sflow.RAW_HEADER,
        body -> {
          ints(body, Sflow.HEADER_ETHERNET, frame.length + Sflow.FCS_BYTES, Sflow.FCS_BYTES);
          opaque(body, frame, Math.min(frame.length, headerBytes));
        });
    tagged(
        out,
        Sflow.EXTENDED_ACL,
        body -> {
          string(body.putInt(context.table), context.sampler);
          body.putInt(ACL_INGRESS);
        });
  }

  private static byte[] sample(int format, int headerBytes, Consumer<ByteBuffer> body) {
    ByteBuffer out = ByteBuffer.allocate(SAMPLE_BYTES_MAX + headerBytes);
    tagged(out, format, body);
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void tagged(ByteBuffer out, int format, Consumer<ByteBuffer> body) {
    int start = out.putInt(format).putInt(0).position();
    body.accept(out);
    out.putInt(start - 4, out.position() - start);
  }

  private static void ints(ByteBuffer out, int... values) {
    for (int value : values) {
      out.putInt(value);
    }
  }

  static void string(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    opaque(out, bytes, bytes.length);
  }

  private static void opaque(ByteBuffer out, byte[] bytes, int length) {
    out.putInt(length).put(bytes, 0, length).put(new byte[-length & 3]);
  }
}
