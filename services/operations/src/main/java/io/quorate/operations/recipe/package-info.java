/**
 * Finds out what a server's command runs, and what its recipe declares. Nothing here runs a command
 * or writes a file.
 *
 * <p>Start in {@code ServerCommand}, which follows the shell's text to a {@code Recipe}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.recipe;

import org.jspecify.annotations.NullMarked;
