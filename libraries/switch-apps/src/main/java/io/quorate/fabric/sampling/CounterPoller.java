package io.quorate.fabric.sampling;

import io.quorate.fabric.export.CounterRecord;
import io.quorate.fabric.export.SflowEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Makes the counter samples of one data source. */
public final class CounterPoller {
  private final int source;
  private final List<CounterRecord> records;
  private final Consumer<Map<String, Object>> reader;
  private int sequence;

  /** The reader puts the current values of the records' fields into a map. */
  public CounterPoller(
      int source, List<CounterRecord> records, Consumer<Map<String, Object>> reader) {
    this.source = source;
    this.records = List.copyOf(records);
    this.reader = reader;
  }

  byte[] poll() {
    Map<String, Object> values = new LinkedHashMap<>();
    reader.accept(values);
    return SflowEncoder.counterSample(source, ++sequence, records, values);
  }
}
