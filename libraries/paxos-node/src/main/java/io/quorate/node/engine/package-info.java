/**
 * The deterministic engine of a node. It runs on one thread, and reaches clock, network and disk
 * only through {@link io.quorate.node.spi.Environment}. Start at {@code NodeEngine}, which has a
 * {@code GroupHost} for each group. That starts a {@code RunningMember}, which joins the parts of
 * the other packages. {@code ReplicaDriver} steps the replica, and holds its effects until its
 * records are durable.
 *
 * <p><b>Elections.</b> When a leader's process dies, the other members elect a new leader at once.
 * A leader that falls silent is replaced after one to two election timeouts. If that leader has
 * stalled before, the others wait for up to eight timeouts.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.engine;

import org.jspecify.annotations.NullMarked;
