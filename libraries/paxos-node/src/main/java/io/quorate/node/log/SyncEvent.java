package io.quorate.node.log;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;

/** A slow write and sync of a node's log, until the event loop has seen it complete. */
@Name("io.quorate.LogSync")
@Label("Log Sync")
@Category("Quorate")
@Threshold("10 ms")
@StackTrace(false)
final class SyncEvent extends Event {
  @Label("Size")
  @DataAmount
  long size;
}
