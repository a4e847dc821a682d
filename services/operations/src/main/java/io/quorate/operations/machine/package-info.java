/**
 * How commands reach the machines of a fabric that spans several. {@link
 * io.quorate.operations.machine.JoinedFabric} sends {@link
 * io.quorate.operations.machine.MachineRequest}s through this machine's agent; no request carries a
 * command line, or a path outside the run directory.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.machine;

import org.jspecify.annotations.NullMarked;
