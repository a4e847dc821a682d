package io.quorate.fabric.export;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Layouts of the sFlow counter records that Open vSwitch sends, and of the host description
 * (sflow.org: sflow_version_5.txt, sflow_host.txt, sflow_openflow.txt, sflow_application.txt). A
 * field has four bytes unless a width follows its name; width 0 is a string.
 */
public enum CounterRecord {
  INTERFACE(
      1,
      """
      ifIndex ifType ifSpeed:8 ifDirection ifStatus ifInOctets:8 ifInUcastPkts ifInMulticastPkts
      ifInBroadcastPkts ifInDiscards ifInErrors ifInUnknownProtos ifOutOctets:8 ifOutUcastPkts
      ifOutMulticastPkts ifOutBroadcastPkts ifOutDiscards ifOutErrors ifPromiscuousMode\
      """),
  ETHERNET(
      2,
      """
      alignmentErrors fcsErrors singleCollisionFrames multipleCollisionFrames sqeTestErrors
      deferredTransmissions lateCollisions excessiveCollisions internalMacTransmitErrors
      carrierSenseErrors frameTooLongs internalMacReceiveErrors symbolErrors\
      """),
  OPENFLOW_PORT(1004, "datapathId:8 portNumber"),
  PORT_NAME(1005, "portName:0"),
  HOST(2000, "hostname:0 uuidHigh:8 uuidLow:8 machineType osName osRelease:0"),
  APP_RESOURCES(2203, "userTime systemTime memUsed:8 memMax:8 fdOpen fdMax connOpen connMax"),
  OVS_DATAPATH(2207, "hits misses lost maskHits flows masks");

  private record Column(String name, int bytes) {}

  private static final Map<Integer, List<Column>> LAYOUTS = new TreeMap<>();

  static {
    for (CounterRecord each : values()) {
      LAYOUTS.put(
          each.format,
          Stream.of(each.layout.split("\\s+"))
              .map(field -> field.split(":"))
              .map(
                  parts -> new Column(parts[0], parts.length == 1 ? 4 : Integer.parseInt(parts[1])))
              .toList());
    }
  }

  final int format;
  private final String layout;

  CounterRecord(int format, String layout) {
    this.format = format;
    this.layout = layout;
  }

  /** Adds a record's fields to the map; false if the format is unknown. */
  static boolean read(int format, Cursor in, Map<String, Object> values) {
    List<Column> columns = LAYOUTS.getOrDefault(format, List.of());
    for (Column column : columns) {
      values.put(
          column.name, column.bytes == 0 ? in.opaque().name() : (Object) in.number(column.bytes));
    }
    return !columns.isEmpty();
  }

  /** Writes absent fields as zero or empty. */
  void write(ByteBuffer out, Map<String, Object> values) {
    for (Column column : Objects.requireNonNull(LAYOUTS.get(format))) {
      Object value = values.get(column.name);
      long number = value instanceof Number given ? given.longValue() : 0;
      switch (column.bytes) {
        case 0 -> SflowEncoder.string(out, Objects.toString(value, ""));
        case 4 -> out.putInt((int) number);
        default -> out.putLong(number);
      }
    }
  }
}
