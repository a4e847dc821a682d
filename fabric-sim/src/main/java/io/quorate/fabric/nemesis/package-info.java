/**
 * Aims faults at the moments that matter, for any protocol. {@code Nemesis} watches a rehearsal of
 * a run, tells elections and leaders from the members' saves and sends ({@code RoleTracker}), and
 * plays tactics against them on a {@code StagedRun}. It never reads the frames of a user's
 * protocol. What it did becomes an ordinary fault schedule.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.nemesis;

import org.jspecify.annotations.NullMarked;
