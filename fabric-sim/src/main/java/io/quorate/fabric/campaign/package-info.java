/**
 * Many runs of one fabric, seed after seed, on all the processors that there are, or in ranges on
 * other machines. The only package of the simulator that may start threads and read a clock: each
 * run stays on one thread and knows nothing of it, and what a campaign reports, times apart, does
 * not depend on their number.
 *
 * <p>Many seeds choose small limits, such as a small window, so that short runs reach rare states.
 * One run in eight uses deterministic mode.
 *
 * <p>One seed in 16 simulates a long-running service on disks, with power cuts of all machines. A
 * power cut may lose any unsynced sector, and the last second of changes to a switch's registers.
 * Half of these seeds also have the usual random faults. Some have slow images, request ids, a bad
 * or lost disk, or a member that stays down.
 *
 * <p>Internal: may change in any version, except for {@code Probe}, {@code SeedRange}, {@code
 * Soak}, {@code SoakProgress} and {@code SoakReport}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.campaign;

import org.jspecify.annotations.NullMarked;
