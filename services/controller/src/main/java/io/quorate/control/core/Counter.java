package io.quorate.control.core;

import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;

/** A number in the store that only grows. */
record Counter(long value) {

  static final String PREFIX = "counters/";

  /** The last generation of an OpenFlow role. */
  static final String GENERATION = "counters/generation";

  /** The last request to wait until changes are installed. */
  static final String WAIT = "counters/wait";

  /** The format of the records. */
  static final String FORMAT = "counters/format";

  /** A random number that tells this store from others. It is set once, for the first switch. */
  static final String STORE = "counters/store";

  static long read(RecordSet records, String key) {
    return records.find(Counter.class, key).map(Counter::value).orElse(0L);
  }

  /** Raises it above its value and above a floor. */
  static long raise(Edit edit, String key, long floor) {
    long next = Math.max(read(edit, key), floor) + 1;
    edit.put(key, new Counter(next));
    return next;
  }
}
