/**
 * Draws fault schedules from a seed (swarm testing): {@code Swarm} enables a random subset of the
 * kinds of faults, and adds scripted scenarios that chance would rarely produce.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.swarm;

import org.jspecify.annotations.NullMarked;
