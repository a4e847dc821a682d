/**
 * Decides whether a server can be replicated, by experiments on copies of it.
 *
 * <p>Start in {@code Qualification}. It has a {@code Lab} run the user's client against one copy,
 * lets {@code Feeds} give the same requests to others, and compares their {@code Transcript}s.
 * {@code Experiments} then varies one of the {@code Conditions} at a time. Processes, sockets and
 * the real clock stay behind {@code Lab} and {@code Copy}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.qualify;

import org.jspecify.annotations.NullMarked;
