package io.quorate.openflow.ovsdb;

import java.util.List;

/**
 * Receives what changes in a database, at a cost that does not grow with the number of ports. It is
 * called on the connection's thread, and must not wait for the database there.
 */
public interface DatabaseWatcher {

  /**
   * One transaction has changed interfaces. One that was replaced under its name is in both lists.
   *
   * @param removed as they were
   * @param changed as they are, new ones included
   */
  default void interfacesChanged(List<OvsdbInterface> removed, List<OvsdbInterface> changed) {}

  /**
   * Something else in the {@link View} has changed: its external ids, or a bridge apart from its
   * ports. Precedes the interfaces of the same transaction.
   */
  default void settingsChanged() {}

  /** The connection was lost. */
  default void disconnected(String reason) {}
}
