/**
 * The process behind a live switch's Paxos port: it runs the switch programs and replicas, and
 * keeps the switch's flow tables up to date.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.switchprocess;

import org.jspecify.annotations.NullMarked;
