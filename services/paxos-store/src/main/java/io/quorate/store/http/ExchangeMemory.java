package io.quorate.store.http;

import io.quorate.store.http.ServerLoad.Drop;
import java.util.function.LongPredicate;

/** One exchange's share of the server's memory. What does not fit is logged. */
final class ExchangeMemory {

  /** About what an exchange takes of the heap, with a short request or piece of its response. */
  private static final long OWN_BYTES = 2L * HttpExchange.FEW_BYTES;

  private static final long HEADER_BYTES = 64;

  private final HttpConnection connection;
  private final ServerLoad load;

  /** 0 once it is released. */
  private long openBytes;

  private long keptBytes;
  private long heldBytes;
  private LongPredicate account = _ -> true;

  ExchangeMemory(HttpConnection connection) {
    this.connection = connection;
    this.load = connection.load();
  }

  /** Returns false if the exchange must be refused. It counts until it is released even then. */
  boolean open(HttpExchange exchange) {
    openBytes = OWN_BYTES + exchange.uri().length();
    for (var header : exchange.headers()) {
      openBytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
    }
    if (load.open.take(openBytes)) {
      return true;
    }
    load.open.add(openBytes);
    return lacks("connections and open requests", load.open);
  }

  boolean keep(long bytes) {
    if (openBytes == 0) {
      return false;
    }
    if (!load.open.takeForLong(bytes - keptBytes)) {
      return lacks("connections, streams and watches", load.open);
    }
    keptBytes = bytes;
    return true;
  }

  /** Returns false if that has been done before. What is held stays. */
  boolean release() {
    if (openBytes == 0) {
      return false;
    }
    load.open.add(-openBytes - keptBytes);
    openBytes = 0;
    return true;
  }

  /** Requests that have only begun must leave room for those that are complete. */
  boolean holdRequest(long bytes, boolean isComplete) {
    return holds(counted(bytes), isComplete ? load.held::take : load.held::takeForLong);
  }

  boolean holdAnswer(long bytes) {
    return holds(counted(bytes), load.held::takeIfAnyLeft);
  }

  void chargeTo(LongPredicate client) {
    account = client;
  }

  private static long counted(long bytes) {
    return bytes > HttpExchange.FEW_BYTES ? bytes : 0;
  }

  private boolean holds(long bytes, LongPredicate takeMore) {
    if (!account.test(bytes)) {
      return false;
    }
    if (takeMore.test(bytes - heldBytes)) {
      heldBytes = bytes;
      return true;
    }
    var _ = account.test(heldBytes);
    return lacks("large requests and unread answers", load.held);
  }

  boolean isNeededByOthers() {
    return heldBytes > 0 && load.held.isShort();
  }

  private boolean lacks(String what, Allowance allowance) {
    long kibibytes = allowance.bytesMax() >> 10;
    load.log(Drop.MEMORY, connection.channel(), what + " may take " + kibibytes + " KiB in all");
    return false;
  }
}
