/**
 * The controller's records in Redis.
 *
 * <p>Internal: a controller's file names the kind {@code redis}.
 */
@NullMarked
package io.quorate.control.redis;

import org.jspecify.annotations.NullMarked;
