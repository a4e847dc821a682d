/**
 * Writes files and directories so that a reader sees all of a change or none of it, deletes and
 * syncs directory trees, and describes I/O errors. It knows no file format.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.disk;

import org.jspecify.annotations.NullMarked;
