/**
 * The controller's records in ZooKeeper.
 *
 * <p>Internal: a controller's file names the kind {@code zookeeper}.
 */
@NullMarked
package io.quorate.control.zookeeper;

import org.jspecify.annotations.NullMarked;
