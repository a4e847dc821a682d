package io.quorate.store.service;

import com.google.protobuf.Message;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.rpc.MessageMemory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Takes large answers from the machine to this member's callers as they are, sharing their values
 * with the store. As results of the log, every member would copy them several times. Thread-safe.
 */
final class LargeAnswers {

  private record Kept(@Nullable Message answer, long bytes) {}

  private static final Kept AWAITED = new Kept(null, 0);

  private final Map<Long, Kept> byTicket = new ConcurrentHashMap<>();
  private final AtomicLong tickets;
  private final AtomicLong keptBytes = new AtomicLong();
  private final long keptBytesMax;

  /**
   * Starts with none.
   *
   * @param firstTicket far from those of other members, and of this one's earlier starts
   * @param keptBytesMax for answers that their callers' threads have yet to take; 0 for no tickets
   */
  LargeAnswers(long firstTicket, long keptBytesMax) {
    this.tickets = new AtomicLong(firstTicket);
    this.keptBytesMax = keptBytesMax;
  }

  /** A new ticket; 0 if the command needs none. */
  long ticketFor(StoreCommand.Builder command) {
    boolean mayBeLarge =
        switch (command.getKindCase()) {
          case TXN, LEASE_LIST -> true;
          case PUT -> command.getPut().getPrevKv();
          case DELETE_RANGE -> command.getDeleteRange().getPrevKv();
          case LEASE_TIME_TO_LIVE -> command.getLeaseTimeToLive().getKeys();
          default -> false;
        };
    return mayBeLarge && keptBytesMax > 0 ? tickets.getAndIncrement() : 0;
  }

  /** The answer must be {@linkplain #take taken} in the end. */
  void expect(long ticket) {
    if (ticket != 0) {
      byTicket.put(ticket, AWAITED);
    }
  }

  /** If it is not kept, the caller gets the result that says so. */
  void offer(Message answer, long ticket) {
    if (byTicket.containsKey(ticket) && keptBytes.get() < keptBytesMax) {
      Kept kept = new Kept(answer, MessageMemory.of(answer));
      keptBytes.addAndGet(byTicket.replace(ticket, AWAITED, kept) ? kept.bytes() : 0);
    }
  }

  /** Null if the command's result is all there is. */
  @SuppressWarnings("unchecked") // The prototype's class has checked it.
  <R extends Message> @Nullable R take(long ticket, R prototype) {
    Kept kept = ticket == 0 ? null : byTicket.remove(ticket);
    if (kept == null || kept.answer() == null) {
      return null;
    }
    keptBytes.addAndGet(-kept.bytes());
    return (R) prototype.getClass().cast(kept.answer());
  }
}
