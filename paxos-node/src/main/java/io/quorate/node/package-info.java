/**
 * Replicated state machines in ordinary programs. A {@link io.quorate.node.Node} has one port and
 * one write-ahead log, and is a member of any number of {@link io.quorate.node.Group}s.
 *
 * <p>Behind these two is a deterministic engine that runs on one thread and reaches clock, network
 * and disk only through {@link io.quorate.node.spi.Environment}. Start reading at {@code
 * NodeEngine}, then {@code GroupHost} and {@code RunningMember}.
 *
 * <p>Offered to programs; {@code docs/nodes.md} is the manual.
 */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
