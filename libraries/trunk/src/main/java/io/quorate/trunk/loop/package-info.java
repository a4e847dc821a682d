/**
 * The client and the server of {@code quorate trunk loop}, which measures round trips and
 * throughput.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.loop;

import org.jspecify.annotations.NullMarked;
