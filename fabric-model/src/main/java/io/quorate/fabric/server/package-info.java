/**
 * The servers that get replicated: a key-value service, a memcached emulation, and adapters for
 * users' services.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.server;

import org.jspecify.annotations.NullMarked;
