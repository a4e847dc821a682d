/**
 * The quorate command and nothing else: each verb reads its arguments, calls one library and prints
 * the result. A user's mistake results in one line on standard error and exit code 2.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.cli;

import org.jspecify.annotations.NullMarked;
