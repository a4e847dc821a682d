package io.quorate.check.history;

import java.util.HashSet;
import java.util.Set;

/**
 * The history in a file, which may have only some of a system's clients.
 *
 * @param clients their numbers and names as the file gives them; empty if it gives none
 */
public record ClientLog(History history, Set<Object> clients) {
  static ClientLog ofNumberedClients(History history) {
    Set<Object> clients = new HashSet<>();
    for (int operation = 0; operation < history.size(); operation++) {
      clients.add((long) history.processOf(operation));
    }
    return new ClientLog(history, clients);
  }
}
