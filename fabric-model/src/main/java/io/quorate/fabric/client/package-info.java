/**
 * The clients that load a replicated service and record its history. The simulator and the bridge
 * supply the network and the clock.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.client;

import org.jspecify.annotations.NullMarked;
