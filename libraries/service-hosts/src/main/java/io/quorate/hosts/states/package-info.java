/**
 * The saved states from which a new server can begin, without the log's first requests.
 *
 * <p>Start in {@code SavedStates}. {@code SaveTimes} decides when a new state is due, {@code
 * SaveTurns} lets one member pause a host at a time, and {@code StateCopy} gets another member's
 * state. {@code ServerFiles} has the files of a restart, which replace all earlier states. {@code
 * Retention} lets the log forget what the states hold. This package touches no server.
 *
 * <p>A member takes an image as its log grows, and about once an hour otherwise. The member keeps
 * its two newest images and the log since the older image, so that a damaged image loses nothing.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.states;

import org.jspecify.annotations.NullMarked;
