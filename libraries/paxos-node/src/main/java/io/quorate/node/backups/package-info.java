/**
 * Backups, and groups that begin with one. {@code BackupJob} backs up a running member and {@code
 * StoredMember} a stopped one; {@code Founding} begins a new group with either.
 *
 * <p>The founders of a restored group may have other ids and addresses than the old members.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.backups;

import org.jspecify.annotations.NullMarked;
