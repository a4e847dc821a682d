/**
 * Attaches a fabric to a running Mininet, and leaves the network as it was. Start in {@code
 * AttachedFabric}; {@code Discovery} turns the network into a fabric.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.mininet;

import org.jspecify.annotations.NullMarked;
