package io.quorate.fabric.export;

import io.quorate.fabric.packet.Udp;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes datagrams in hexadecimal, without the product's IPFIX encoder. A record is written as its
 * fields: {@code 2=10} is element 2 in four bytes, {@code 4/1=6} is in one, {@code r2=7} is the
 * reverse element, {@code 27=#00ff} has these bytes, and {@code 315=~00ff} has a variable length.
 */
final class Messages {
  static final String HOSTS = "8=#c6336401 12=#cb007101 ";
  static final String WEB = HOSTS + "4/1=6 7/2=40001 11/2=443 ";
  static final String WEB_TEXT = "tcp 198.51.100.1:40001 > 203.0.113.1:443";
  static final String REPLY_TEXT = "tcp 203.0.113.1:443 > 198.51.100.1:40001";

  /** A frame of 100 bytes. */
  static final byte[] FRAME = Udp.frame(2, 1, 0xc6336401, 0xcb007101, 5, 7, new byte[58]);

  static final String FRAME_TEXT = "udp 198.51.100.1:5 > 203.0.113.1:7";

  private Messages() {}

  static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replaceAll("\\s", ""));
  }

  static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  static byte[] ipfix(long domain, int sequence, String... sets) {
    String body = String.join("", sets);
    return hex(
        "000a %04x 00000000 %08x %08x %s".formatted(16 + hex(body).length, sequence, domain, body));
  }

  static byte[] netflow9(long source, int sequence, int count, String... sets) {
    return hex(
        "0009 %04x 00000000 00000000 %08x %08x %s"
            .formatted(count, sequence, source, String.join("", sets)));
  }

  /** One record of {@link #WEB}, with 12 packets and 9,000 bytes in two seconds. */
  static byte[] netflow5(int sequence, int sampling) {
    return hex(
        "0005 0001 00000000 00000000 00000000 %08x 0000 %04x".formatted(sequence, sampling)
            + "c6336401 cb007101 00000000 00010002 0000000c 00002328 000003e8 00000bb8"
            + "9c4101bb 00100600 00000000 18180000");
  }

  /** Samples of one in 100. */
  static byte[] sflow(int sequence, int samples, byte[] frame) {
    List<byte[]> all =
        IntStream.range(0, samples)
            .mapToObj(i ->
                SflowEncoder.flowSample(
                    new SflowEncoder.Source(1, i, 100, 0, 0),
                    new SflowEncoder.Context("web", 0, 1, 2),
                    frame,
                    128))
            .toList();
    return SflowEncoder.datagram(0xc0000201, sequence, 1_000_000, all);
  }

  static String set(int id, String content) {
    return "%04x%04x%s".formatted(id, 4 + hex(content).length, content);
  }

  /** A template and its records. */
  static String flows(int id, String... records) {
    return template(id, records[0]) + data(id, records);
  }

  /** An options template whose first field is the scope, and its records. */
  static String options(int id, String... records) {
    return set(3, "%04x%04x0001%s".formatted(id, fields(records[0]).size(), specifiers(records[0])))
        + data(id, records);
  }

  static String flows9(int id, String... records) {
    return "0000" + flows(id, records).substring(4);
  }

  static String options9(int id, String... records) {
    int bytes = 4 * (fields(records[0]).size() - 1);
    return set(1, "%04x0004%04x%s0000".formatted(id, bytes, specifiers(records[0])))
        + data(id, records);
  }

  static String template(int id, String record) {
    return set(2, "%04x%04x%s".formatted(id, fields(record).size(), specifiers(record)));
  }

  static String data(int id, String... records) {
    return set(id, Stream.of(records).map(Messages::encoded).collect(Collectors.joining()));
  }

  static String encoded(String record) {
    return fields(record).stream().map(Messages::value).collect(Collectors.joining());
  }

  private static List<String> fields(String record) {
    return Arrays.asList(record.strip().split(" +"));
  }

  private static String specifiers(String record) {
    StringBuilder all = new StringBuilder();
    for (String field : fields(record)) {
      int id = Integer.parseInt(field.replaceAll("^r|[/=].*", ""));
      int bytes = field.contains("~") ? 0xffff : value(field).length() / 2;
      all.append(
          field.startsWith("r")
              ? "%04x%04x00007279".formatted(0x8000 | id, bytes)
              : "%04x%04x".formatted(id, bytes));
    }
    return all.toString();
  }

  private static String value(String field) {
    String value = field.substring(field.indexOf('=') + 1);
    if (value.startsWith("#")) {
      return value.substring(1);
    }
    if (value.startsWith("~")) {
      int bytes = value.length() / 2;
      return (bytes < 255 ? "%02x".formatted(bytes) : "ff%04x".formatted(bytes))
          + value.substring(1);
    }
    int bytes = field.contains("/") ? Integer.parseInt(field.replaceAll(".*/|=.*", "")) : 4;
    return "%016x".formatted(Long.parseLong(value)).substring(16 - 2 * bytes);
  }
}
