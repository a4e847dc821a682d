/**
 * Sweeps: which runs an experiment has, and the tables and plots of their figures. Start at {@link
 * io.quorate.cli.sweep.Grid}, and then read {@link io.quorate.cli.sweep.Results}.
 *
 * <p>{@code PointCommands} turns each point into a command line.
 *
 * <p>This package runs nothing. It knows a run only by the JSON that every driver prints.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.cli.sweep;

import org.jspecify.annotations.NullMarked;
