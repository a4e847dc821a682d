package io.quorate.fabric.export;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * The reasons for which a pipeline drops a frame, with their codes in sflow.org/sflow_drops.txt.
 */
public enum Discard {
  UNKNOWN(256),
  TTL_EXCEEDED(257),
  ACL(258),
  TRAFFIC_SHAPING(261),
  PORT_LIST_IS_EMPTY(267),
  UNKNOWN_L2(284);

  final int code;

  Discard(int code) {
    this.code = code;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  static String wordOf(int code) {
    return Stream.of(values())
        .filter(each -> each.code == code)
        .map(Discard::word)
        .findFirst()
        .orElseGet(() -> "reason " + code);
  }
}
