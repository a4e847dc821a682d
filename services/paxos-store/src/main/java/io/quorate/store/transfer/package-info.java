/**
 * How a store's data comes and goes: the file that {@code etcdctl snapshot save} writes, restoring
 * from it, and importing from a running etcd.
 *
 * <p><b>Revisions.</b> After a restore, the revision jumps ahead, so that no revision is used
 * twice. The new revision is 10,000 times the number of seconds since 2025. The jump prevents the
 * reuse of revisions on two conditions:
 *
 * <ul>
 *   <li>The machine's clock shows a later time than at any earlier restore.
 *   <li>The store has not averaged more than 10,000 writes a second. If a store exceeds this rate,
 *       its log says how long you must wait between stopping the store and restoring it.
 * </ul>
 *
 * <p>Internal: programs use {@code io.quorate.store}.
 */
@NullMarked
package io.quorate.store.transfer;

import org.jspecify.annotations.NullMarked;
