/**
 * Replays the recorded inputs of live switches, compares the effects, and checks the invariants. It
 * needs no root and no switch. Start in {@code InstanceReplay}. The recordings of earlier releases
 * are read and shown, but not executed.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.replay;

import org.jspecify.annotations.NullMarked;
