package io.quorate.node.commands;

import io.quorate.node.RequestId;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Replicated record of which commands have been executed, so that none runs twice. A session's
 * batches execute strictly in order, so one number stands for all of them.
 *
 * <p>A full table evicts the session that was unused for longest, and keeps the slot of its last
 * use as the horizon. An unknown session that was opened at or below the horizon may be an evicted
 * one, so its commands are not executed.
 */
public final class ExecutedCommands {

  public static final int SESSIONS_MAX = 128;

  /** One start of one node. */
  static final class Session {
    long nextSequence;
    long lastSlot;

    /** Sequences from {@code nextSequence} on that a retry has already executed. */
    final Set<Long> retried = new TreeSet<>();
  }

  private final Map<Long, Session> sessions = new TreeMap<>();
  private long horizon = -1;

  boolean isExpired(RequestId id) {
    return id.openedAt() <= horizon && !sessions.containsKey(id.session());
  }

  /** True if the batch that begins with this id has been executed. */
  boolean hasExecuted(RequestId first) {
    Session session = sessions.get(first.session());
    return session != null && first.sequence() < session.nextSequence;
  }

  /** Finds or opens the session of a command in this slot; null if it has expired. */
  @Nullable Session use(RequestId id, long slot) {
    if (id.openedAt() > slot || isExpired(id)) {
      return null;
    }
    Session session = sessions.computeIfAbsent(id.session(), _ -> new Session());
    session.lastSlot = slot;
    return session;
  }

  /** Evicts sessions beyond the limit; called between slots. */
  void evict() {
    while (sessions.size() > SESSIONS_MAX) {
      Map.Entry<Long, Session> oldest =
          Collections.min(
              sessions.entrySet(), Comparator.comparingLong(each -> each.getValue().lastSlot));
      horizon = Math.max(horizon, oldest.getValue().lastSlot);
      sessions.remove(oldest.getKey());
    }
  }

  public void write(ByteWriter out) {
    out.putLong(horizon).putInt(sessions.size());
    sessions.forEach((id, session) -> {
      out.putLong(id).putLong(session.nextSequence).putLong(session.lastSlot);
      out.putAll(session.retried, out::putLong);
    });
  }

  public static ExecutedCommands read(ByteReader in) {
    ExecutedCommands table = new ExecutedCommands();
    table.horizon = in.getLong();
    for (int left = in.getCount(); left > 0; left--) {
      Session session = new Session();
      table.sessions.put(in.getLong(), session);
      session.nextSequence = in.getLong();
      session.lastSlot = in.getLong();
      session.retried.addAll(in.getList(ByteReader::getLong));
    }
    return table;
  }
}
