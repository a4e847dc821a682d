/**
 * Replays the recorded inputs of live switches, compares the effects, and checks the invariants. It
 * needs no root and no switch. Start in {@code InstanceReplay}. {@code Revisions} says how older
 * recordings are replayed; {@code FormerHostSide} and what it uses serve only those.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.replay;

import org.jspecify.annotations.NullMarked;
