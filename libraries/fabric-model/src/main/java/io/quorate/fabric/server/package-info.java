/**
 * The servers that get replicated: a key-value service, emulations of memcached and Redis, and
 * adapters for users' services.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.server;

import org.jspecify.annotations.NullMarked;
