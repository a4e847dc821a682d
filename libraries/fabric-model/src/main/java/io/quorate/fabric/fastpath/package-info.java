/**
 * Phase 2 ahead of the replica, by a BPF program that the kernel runs and the simulator interprets.
 * Start with {@code FastPath}; the program's source is {@code src/main/c/phase2.c}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.fastpath;

import org.jspecify.annotations.NullMarked;
