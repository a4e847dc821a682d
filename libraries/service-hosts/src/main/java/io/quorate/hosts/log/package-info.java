/**
 * The packet log: every ordered request, in the same bytes at the same offset on every member.
 *
 * <p>Start in {@code OrderedPackets}, which turns a replica's deliveries into a {@code PacketLog}
 * without gaps. {@code RecentRequests} decides which kind of {@code LogEntry} a value becomes.
 * {@code DigestFiles} stores a {@code ReplyDigest} for each request. This package sends nothing.
 *
 * <p>A switch deletes a segment of its write-ahead log only after the packet log is synced. A
 * failed sync restarts the member, which writes the unsynced bytes again. The log leaves part of
 * the disk free, so that the servers' own writes still succeed.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.log;

import org.jspecify.annotations.NullMarked;
