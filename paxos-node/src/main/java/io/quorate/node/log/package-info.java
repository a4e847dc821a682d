/**
 * Write-ahead logs. {@link io.quorate.node.log.WriteAheadLog} keeps bytes durably in files; a live
 * switch has one for each member. {@link io.quorate.node.log.SharedLog} holds the records of all
 * groups of a node, on those files or on a simulated disk. The rules of Paxos do not belong here;
 * {@link io.quorate.paxos.store} says what a record is, and what must wait for it.
 *
 * <p>Offered to programs, except for {@code DiskImage}, which is internal. {@code docs/releases.md}
 * says what is promised.
 */
@NullMarked
package io.quorate.node.log;

import org.jspecify.annotations.NullMarked;
