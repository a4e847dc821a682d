/**
 * etcd's services, one class each. They reach the replicated state machine through {@code Backend}.
 *
 * <p>Internal: programs use {@code io.quorate.store}.
 */
@NullMarked
package io.quorate.store.service;

import org.jspecify.annotations.NullMarked;
