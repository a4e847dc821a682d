/**
 * The folder of a fabric on disk. Start in {@code DataFolder}.
 *
 * <p>The folder holds the members' logs, the saved states and the servers' files. Only root can
 * enter the folder, because it holds the seed. A start needs 1 MiB of free space and the logs of a
 * majority. It restores a lost common file from {@code quorate-spare}. A process's log is renamed
 * to {@code NAME.log.1} at 8 MiB.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.data;

import org.jspecify.annotations.NullMarked;
