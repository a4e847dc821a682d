/**
 * Turns a topology of another tool into a fabric file; see {@code docs/files/import.md}. Each
 * reader gives a {@link io.quorate.cli.topology.Topology}, and {@link
 * io.quorate.cli.topology.ImportedFabric} writes it.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.cli.topology;

import org.jspecify.annotations.NullMarked;
