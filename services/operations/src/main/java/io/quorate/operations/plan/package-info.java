/**
 * Decides what happens to a fabric's files: what is replayed, restarted, kept and deleted. Pure.
 *
 * <p>{@code DataPlan} takes the {@code Holdings} of a folder, and returns {@code FileStep}s, which
 * {@code operations.data.DataFiles} carries out. {@code FolderVote} compares the hosts' files.
 * {@code Rescue} chooses the files for a restart when no server works, and {@code RestartRoom} says
 * how much of the disk is set aside for that. {@code LogLimit} and {@code RestartTimer} decide when
 * a restart must shorten the log.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.plan;

import org.jspecify.annotations.NullMarked;
