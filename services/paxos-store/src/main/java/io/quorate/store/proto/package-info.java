/**
 * The messages of etcd's API, and the store's commands and state. The build generates the classes
 * from {@code src/main/proto}; none is written by hand.
 *
 * <p>Internal: programs use {@code io.quorate.store}, or a client of etcd.
 */
@NullMarked
package io.quorate.store.proto;

import org.jspecify.annotations.NullMarked;
