package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Tagged;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The contents that the calls of one log return. Only offsets tell unread logs apart. */
final class LogReads implements AppendModel.Reads<PersistentStack> {

  /** The hash of each prefix. A collision only makes an unread log count as read. */
  private final Set<Integer> prefixes = new HashSet<>();

  private final boolean showsOffsets;
  private boolean hasClaims;

  LogReads(List<Call> calls, boolean showsOffsets) {
    this.showsOffsets = showsOffsets;
    prefixes.add(PersistentStack.EMPTY.hashCode());
    for (Call call : calls) {
      hasClaims |= call.output() instanceof Tagged;
      Object result = call.output() instanceof Tagged claim ? claim.value() : call.output();
      if (result instanceof List<?> values) {
        addPrefixes(values);
      }
    }
  }

  private void addPrefixes(List<?> values) {
    PersistentStack log = PersistentStack.EMPTY;
    for (Object value : values) {
      if (value == null) {
        return; // No log holds nil.
      }
      log = log.plus(value);
      prefixes.add(log.hashCode());
    }
  }

  @Override
  public int group(PersistentStack log) {
    if (prefixes.contains(log.hashCode())) {
      return READ;
    }
    return showsOffsets ? log.size() : 0;
  }

  @Override
  public boolean areUpdatesBlind() {
    return !showsOffsets && !hasClaims;
  }
}
