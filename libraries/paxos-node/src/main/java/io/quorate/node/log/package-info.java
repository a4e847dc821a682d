/**
 * Write-ahead logs. {@link io.quorate.node.log.WriteAheadLog} keeps bytes durably in files; a live
 * switch has one for each member. {@link io.quorate.node.log.SharedLog} holds the records of all
 * groups of a node, on those files or on a simulated disk. The rules of Paxos do not belong here;
 * {@link io.quorate.paxos.store} says what a record is, and what must wait for it.
 *
 * <p><b>One writer.</b> A process loses its {@code fcntl} lock when it closes any descriptor of
 * {@code lock}, for example after copying the folder. So the holder renews the lock four times a
 * second, and on Linux a newcomer is also refused while {@code /proc} shows that the holder has the
 * file open. A newcomer that cannot see the holder, as in another container, can get in only
 * between such a copy and the next renewal; the holder then stops.
 *
 * <p><b>Files that vanish.</b> Just as often, the log checks that its folder and files are still in
 * place. If one was deleted, moved, replaced or truncated, the log fails, because a restart would
 * not find what it writes. A node writes a deleted snapshot again.
 *
 * <p><b>The synced offset</b> is written to the mark after each sync, before anything is
 * acknowledged. The mark itself is not synced: it is current after a killed process, and may be a
 * few syncs old after a power cut, but it is never too high.
 *
 * <p>Internal: may change in any version, except for {@code Disk} and {@code SnapshotFiles}, which
 * are offered to programs.
 */
@NullMarked
package io.quorate.node.log;

import org.jspecify.annotations.NullMarked;
