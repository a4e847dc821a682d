/**
 * Multi-table flow pipelines in {@code ovs-ofctl} syntax: matches, actions, groups, their parsing
 * and printing, and the engine that executes them on frames. Open vSwitch 3.1 is the reference:
 * where the two differ, this package is wrong. Quorate adds one action, {@code run_code:N}, which
 * hands the frame to a program of the switch.
 *
 * <p>The simulator's switches and the live bridge both use this package. It depends on neither of
 * them, nor on Paxos, and takes the time as a parameter.
 *
 * <p>Offered to programs, except for {@code FlowStatement}, {@code FlowSyntax}, {@code
 * FlowSyntaxException}, {@code PacketText} and {@code Ports}.
 */
@NullMarked
package io.quorate.fabric.flow;

import org.jspecify.annotations.NullMarked;
