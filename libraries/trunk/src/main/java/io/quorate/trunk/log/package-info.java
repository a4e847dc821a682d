/**
 * Logs events that peers can cause at any rate, without flooding the log.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.log;

import org.jspecify.annotations.NullMarked;
