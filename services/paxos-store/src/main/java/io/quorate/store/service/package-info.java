/**
 * etcd's services, one class each. They reach the replicated state machine through {@code Backend}.
 *
 * <p><b>Keys, compared with etcd.</b> In a range, keys that sort as equal always stay in ascending
 * order. A transaction nests about 160 levels at most. If a transaction has several mistakes, the
 * error names the first. {@code Compact} always frees the memory of the compacted history before it
 * returns. A connection has a limited number of watches.
 *
 * <p><b>Members, compared with etcd.</b> Members' ids are small numbers. In {@code Status}, sizes
 * refer to memory, and the term is a ballot's round. An index is a slot, which may hold many
 * requests. The alarm {@code NOSPACE} is reported for the member id 0, and ends by itself when
 * there is room again. {@code Hash} and {@code HashKV} are comparable between members, but not with
 * etcd. {@code LeaseKeepAlive} and {@code LeaseTimeToLive} go through the log.
 *
 * <p><b>Transports, compared with etcd.</b> Over gRPC, a call with the metadata {@code hasleader}
 * fails only after the member has had no leader for three election timeouts. Over JSON, a failed
 * precondition has the status 400, and requests from web pages are refused. The store does not
 * speak etcd's peer protocol.
 *
 * <p>Internal: programs use {@code io.quorate.store}.
 */
@NullMarked
package io.quorate.store.service;

import org.jspecify.annotations.NullMarked;
