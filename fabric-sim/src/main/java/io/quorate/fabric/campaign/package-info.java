/**
 * Many runs of one fabric, seed after seed, on all the processors that there are, or in ranges on
 * other machines. The only package of the simulator that may start threads and read a clock: each
 * run stays on one thread and knows nothing of it, and what a campaign reports, times apart, does
 * not depend on their number.
 *
 * <p>Internal: may change in any version, except for {@code Probe}, {@code SeedRange}, {@code
 * Soak}, {@code SoakProgress} and {@code SoakReport}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.campaign;

import org.jspecify.annotations.NullMarked;
