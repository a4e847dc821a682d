package io.quorate.store.rpc;

import io.quorate.store.http.HttpExchange;
import io.quorate.store.status.EtcdError;

/** Tells a call's exchange what its requests and its waiting replies hold together. */
final class CallMemory {

  private final HttpExchange exchange;
  private long unreadBytes;

  /** Of the only request, until it is answered. */
  private long requestBytes;

  private long replyBytes;

  CallMemory(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /** Throws the status that refuses the call if there is no room. */
  void holdRequests(long unread, long request) {
    if (!exchange.hold(unread + request + replyBytes)) {
      throw EtcdError.TOO_MANY_REQUESTS.exception();
    }
    unreadBytes = unread;
    requestBytes = request;
  }

  /** A reply that is not short may have to wait. Returns false if there is no room for that. */
  boolean add(Reply reply) {
    if (isShort(reply)) {
      return true;
    }
    long bytes = replyBytes + reply.memoryBytes();
    if (!exchange.holdAnswer(unreadBytes + bytes)) {
      return false;
    }
    requestBytes = 0;
    replyBytes = bytes;
    return true;
  }

  private static boolean isShort(Reply reply) {
    return reply.bytes() <= HttpExchange.FEW_BYTES;
  }

  boolean holdsReplies() {
    return replyBytes > 0;
  }

  /** For one of several that wait. */
  void remove(Reply reply) {
    replyBytes -= isShort(reply) ? 0 : reply.memoryBytes();
  }

  void removeReplies() {
    if (holdsReplies()) {
      replyBytes = 0;
      exchange.hold(unreadBytes + requestBytes);
    }
  }

  void release() {
    unreadBytes = 0;
    requestBytes = 0;
    replyBytes = 0;
    exchange.hold(0);
  }
}
