/**
 * Replays the recorded inputs of live switches, compares the effects, and checks the invariants. It
 * needs no root and no switch.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.replay;

import org.jspecify.annotations.NullMarked;
