package io.quorate.store.rpc;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * The calls whose replies wait for their clients. Such a reply keeps an old state of the store in
 * memory, so it is broken off when that no longer fits beside the present one. Thread-safe.
 */
public final class Backlogs {

  private final LongSupplier mark;
  private final LongPredicate fits;
  private final Map<RpcCall, Long> marks = new ConcurrentHashMap<>();

  /**
   * Starts with none.
   *
   * @param mark names the present state
   * @param fits says whether there is still room for a state
   */
  public Backlogs(LongSupplier mark, LongPredicate fits) {
    this.mark = mark;
    this.fits = fits;
  }

  long mark() {
    return mark.getAsLong();
  }

  void add(RpcCall call, long since) {
    marks.put(call, since);
  }

  void remove(RpcCall call) {
    marks.remove(call);
  }

  /** Call it often enough that the store cannot grow much in between. */
  public void check() {
    marks.forEach((call, since) -> {
      if (!fits.test(since) && marks.remove(call, since)) {
        call.executor()
            .execute(() -> call.abort("its unread answer holds history that was compacted"));
      }
    });
  }
}
