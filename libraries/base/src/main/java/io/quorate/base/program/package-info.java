/**
 * {@code LogDisk}, the byte log that switch programs write and that nodes implement. It is in
 * {@code base} so that neither needs the other; the programs are in {@code
 * io.quorate.fabric.switchprogram}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.program;

import org.jspecify.annotations.NullMarked;
