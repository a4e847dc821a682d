package io.quorate.fabric.switchprogram;

import io.quorate.base.random.SeededRandom;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that a member of a user's protocol has decided. Immutable; a log shares its slots with those
 * that it extends, so it costs nothing to keep one for each snapshot.
 */
final class DecidedLog {
  final long nextSlot;

  /** That of the last slot. */
  final Value value;

  /** In force after the last slot. */
  final Configuration configuration;

  /** Of all values, in order. */
  final long digest;

  private final @Nullable DecidedLog before;

  /** An empty log. */
  DecidedLog(Configuration first) {
    this(null, Value.NOOP, first, false);
  }

  private DecidedLog(
      @Nullable DecidedLog before, Value value, Configuration configuration, boolean keepsPast) {
    this.before = keepsPast ? before : null;
    this.value = value;
    this.configuration = configuration;
    this.nextSlot = before == null ? 0 : before.nextSlot + 1;
    this.digest =
        before == null ? 0 : SeededRandom.mix(before.digest + nextSlot) + value.hashCode();
  }

  /** Only a log that {@code keepsPast} has earlier slots for {@link #from}. */
  DecidedLog with(Value next, Configuration after, boolean keepsPast) {
    return new DecidedLog(this, next, after, keepsPast);
  }

  /** The logs that end in each slot from this one on, in order. */
  List<DecidedLog> from(long slot) {
    List<DecidedLog> logs = new ArrayList<>();
    for (DecidedLog each = this; each != null && each.nextSlot > slot; each = each.before) {
      logs.add(each);
    }
    return logs.reversed();
  }
}
