/**
 * Turns the datagrams of clients that Quorate does not control into a history, and checks it. Where
 * the datagrams leave an outcome in doubt, it is recorded as unknown. Capturing happens elsewhere.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.traffic;

import org.jspecify.annotations.NullMarked;
