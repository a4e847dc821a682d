/**
 * A replicated key-value store with transactions, watches and leases, which any client of etcd's v3
 * API can use. {@link io.quorate.store.Store} runs one member, in a program or a test.
 *
 * <p>A request's way: {@code http} and {@code rpc} turn it into a call of a class in {@code
 * service}. A write goes through the node's log to {@code machine}, which publishes an immutable
 * keyspace ({@code keys}). Reads and {@code watch}es use that on their own threads.
 *
 * <p><b>Meters.</b> A member has these meters in addition to those of its node:
 *
 * <ul>
 *   <li>{@code etcd_server_has_leader}, {@code etcd_server_is_leader}, {@code
 *       etcd_server_is_learner}, {@code etcd_server_leader_changes_seen_total}, {@code
 *       etcd_server_proposals_failed_total}, {@code etcd_disk_wal_fsync_duration_seconds}, {@code
 *       etcd_debugging_mvcc_current_revision}, {@code etcd_debugging_mvcc_compact_revision}: as in
 *       etcd.
 *   <li>{@code etcd_network_peer_sent_failures_total}, {@code
 *       etcd_network_peer_round_trip_time_seconds}: by member; each scrape adds the shortest of the
 *       last eight round trips.
 *   <li>{@code etcd_mvcc_db_total_size_in_bytes}, {@code etcd_mvcc_db_total_size_in_use_in_bytes}:
 *       both are the memory of keys and their history.
 *   <li>{@code etcd_server_quota_backend_bytes}: {@code memory}.
 *   <li>{@code grpc_server_started_total}, {@code grpc_server_handled_total}, {@code
 *       grpc_server_handling_seconds}: calls by method and code, with etcd's labels; JSON calls
 *       count too.
 *   <li>{@code quorate_store_keys}, {@code quorate_store_connections}, {@code
 *       quorate_store_alarms}: how many there are.
 *   <li>{@code quorate_store_clients_bytes}, {@code quorate_store_clients_dropped_total}: what
 *       clients take of the heap; how often a client was refused or dropped.
 * </ul>
 *
 * <p><b>Stopping.</b> On SIGTERM, a member gives open calls 5 s, and hands the leadership over.
 *
 * <p><b>The heap.</b> The setting {@code memory} limits the keys and their history. The rest of the
 * heap is a budget for connections, requests and unread answers. When that budget is used up,
 * clients get {@code too many requests}, and clients that have stalled for 3 s are dropped. A
 * client may then get {@code Unavailable} although its write was made.
 *
 * <p><b>Further limits.</b> Any request may be 512 KiB larger than the limit of a write. A request
 * in JSON may be four times as large. A client that stalls is closed after 60 s, and a connection
 * without a call after 10 minutes. All users and roles together may take 4 MiB.
 *
 * <p><b>Memory of a key.</b> Each version of a key takes the size of the key, the size of the
 * value, and 128 bytes.
 *
 * <p><b>Certificates.</b> Renewed TLS files are loaded without a restart.
 *
 * <p><b>Health.</b> {@code /livez} says that the member runs, even while a new store still waits
 * for some of its founders. {@code /readyz} says that the member can read with a majority. {@code
 * /health} says that the member is ready, and that no alarm is active. {@code /metrics} has the
 * meters that etcd's standard alerts read, except for the meters about commits of etcd's database
 * backend.
 *
 * <p>Offered to programs; {@code docs/built-on/store.md} is the manual.
 */
@NullMarked
package io.quorate.store;

import org.jspecify.annotations.NullMarked;
