/**
 * Decides how much of its machine a live fabric may take: the heaps of the switches, their logs and
 * the recordings. The decisions are pure; {@code ovs.launch.MachineLimits} measures the machine.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.limits;

import org.jspecify.annotations.NullMarked;
