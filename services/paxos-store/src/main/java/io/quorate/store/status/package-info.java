/**
 * How a call fails: gRPC's codes, and etcd's errors in their exact words.
 *
 * <p>Internal: programs use {@code io.quorate.store}.
 */
@NullMarked
package io.quorate.store.status;

import org.jspecify.annotations.NullMarked;
