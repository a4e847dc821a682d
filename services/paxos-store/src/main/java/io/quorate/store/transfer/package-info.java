/**
 * How a store's data comes and goes: the file that {@code etcdctl snapshot save} writes, restoring
 * from it, and importing from a running etcd.
 *
 * <p>Internal: programs use {@code io.quorate.store}.
 */
@NullMarked
package io.quorate.store.transfer;

import org.jspecify.annotations.NullMarked;
