/**
 * Finds out why a saved run failed. It reads only the files of the run directory, so it needs
 * neither the user's classes nor a new run, and treats simulated and live runs alike.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.cause;

import org.jspecify.annotations.NullMarked;
