package io.quorate.hosts.audit;

import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Follows datagrams that hosts have matched with different requests, because some came late. A
 * server owes a client's socket the replies that it lacks. The debt is paid once the server has
 * sent that socket the same datagrams as the quorum, for whichever requests.
 */
final class Shifts {
  private static final int SOCKETS_MAX = 1 << 12;

  /** The server's datagrams less the quorum's, and the first request that it owes, or 0. */
  private record Balance(int datagrams, int sum, long owed) {}

  private final Map<Long, Balance> bySocket = new LinkedHashMap<>();
  private int debts;

  boolean isEmpty() {
    return bySocket.isEmpty();
  }

  /** True if a differing reply to this socket may only be shifted. */
  boolean mayExplain(long socket) {
    return bySocket.containsKey(socket);
  }

  /** False if there is no room to follow the socket. */
  boolean add(Request request, ReplyDigest own, ReplyDigest chosen, boolean isOwed) {
    Balance before = bySocket.getOrDefault(request.socket(), new Balance(0, 0, 0));
    int datagrams = before.datagrams + own.datagrams() - chosen.datagrams();
    int sum = before.sum + own.sum() - chosen.sum();
    boolean isEven = datagrams == 0 && sum == 0;
    long owed = isEven ? 0 : before.owed == 0 && isOwed ? request.number() : before.owed;
    if (bySocket.size() == SOCKETS_MAX && !mayExplain(request.socket())) {
      return false;
    }
    debts += Long.signum(owed) - Long.signum(before.owed);
    bySocket.put(request.socket(), new Balance(datagrams, sum, owed));
    return true;
  }

  /** The server and the quorum have surely given one request of this socket the same reply. */
  void realigned(long socket) {
    bySocket.computeIfPresent(socket, (_, balance) -> balance.owed == 0 ? null : balance);
  }

  /** A request whose reply the server owes; 0 for none. */
  long owed() {
    if (debts == 0) {
      return 0;
    }
    return bySocket.values().stream().filter(each -> each.owed > 0).findFirst().orElseThrow().owed;
  }

  void clear() {
    bySocket.clear();
    debts = 0;
  }
}
