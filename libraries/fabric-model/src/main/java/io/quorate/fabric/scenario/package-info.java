/**
 * What simulated and live runs share: the liveness bound, what random faults leave out, and which
 * program made a run.
 *
 * <p>{@code LongWaits} derives from the faults and the topology why clients waited. {@code Spared}
 * names each case that is not drawn.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.scenario;

import org.jspecify.annotations.NullMarked;
