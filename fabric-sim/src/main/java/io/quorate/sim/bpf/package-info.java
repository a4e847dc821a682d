/**
 * Runs the fast path's bytecode without a kernel: {@code Interpreter} has the instructions, and
 * {@code InterpretedProgram} the maps and helper functions.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.bpf;

import org.jspecify.annotations.NullMarked;
