/**
 * Aims faults at the moments that matter, for any protocol. {@code Nemesis} watches a rehearsal of
 * a run, tells elections and leaders from the members' saves and sends ({@code RoleTracker}), and
 * plays tactics against them on a {@code StagedRun}. It never reads the frames of a user's
 * protocol. What it did becomes an ordinary fault schedule.
 *
 * <p>Faults at random times seldom hit the microseconds in which a protocol is vulnerable. The
 * nemesis plays these tactics in random order, and prefers situations that it has seldom tried:
 *
 * <ul>
 *   <li>Chase: several new leaders in a row are cut off after their first steps. Each time, the
 *       previous leader comes back.
 *   <li>Duel: two timeouts fire together. A voter hears both candidates, and often restarts in
 *       between.
 *   <li>Late message: a message or its copy is held back, even across elections or a restart.
 *   <li>Laggard: a member that has missed decisions becomes a candidate.
 *   <li>Restart: a member loses power just after a save or a send.
 * </ul>
 *
 * <p>In a campaign, the rehearsal counts as the seed's run. Only a failed run is repeated from the
 * recorded schedule.
 *
 * <p><b>Runs without aimed faults.</b> Some runs get only random faults: runs of nodes, trials of a
 * service, groups of fewer than three voters, and fabrics with ordinary hosts.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.nemesis;

import org.jspecify.annotations.NullMarked;
