/**
 * The steady state of a switch, by a BPF program that the kernel runs and the simulator interprets.
 * Start with {@code FastPath}; the program's source is {@code src/main/c/fastpath.c}. {@code
 * PaxosTerms}, {@code HostTerms} and {@code EdgeTerms} tell the program what it may do.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.fastpath;

import org.jspecify.annotations.NullMarked;
