/**
 * Starts a member from etcd's flags. {@code EtcdFlags} collects them from the command line, the
 * environment or etcd's file, and {@code KnownFlags} says which are obeyed, ignored or refused.
 * {@code EtcdMember} turns them into a configuration, for which {@code InitialCluster} finds the
 * node's id and its peers. {@code EtcdRestore} reads those of a restore. {@code
 * docs/built-on/etcd-flags.md} is the manual.
 *
 * <p><b>Flags about members, data or security</b> stop the start with exit code 2, unless they have
 * the value that the store works with:
 *
 * <ul>
 *   <li>Members and data: {@code --discovery…}, {@code --proxy}, {@code --force-new-cluster},
 *       {@code --wal-dir}, {@code --enable-v2}.
 *   <li>Certificates: {@code --auto-tls}, {@code --…-crl-file}, {@code --…-allowed-cn}, {@code
 *       --…-allowed-hostname}, {@code --…client-cert-file}, {@code --cipher-suites}, {@code
 *       --tls-min-version}.
 *   <li>Clients: {@code --auth-token}, {@code --cors}, {@code --host-whitelist}, {@code
 *       --enable-grpc-gateway}.
 * </ul>
 *
 * <p><b>Members.</b> The members' ids follow the order of their names. A member with data ignores
 * the three {@code --initial-cluster…} flags. If the member is the only one and the flags name
 * other members, the member reports the mismatch. A member that is added later asks the other
 * members for its id, and gives up after a minute without an answer. A removed member exits with 0.
 * If the member was down when it was removed, it exits when you start it again.
 *
 * <p><b>The directory.</b> If {@code ./store} holds a store, {@code quorate store} uses that
 * directory even if {@code ETCD_NAME} implies another. The command refuses to start if the implied
 * directory holds a store too, or if a variable such as {@code ETCD_DATA_DIR} names another
 * directory.
 *
 * <p><b>A restore.</b> Only the member whose name sorts first keeps the backup's keys. The other
 * members fetch the keys from that member. The store begins to serve when the first member and a
 * majority of the other members are running. A store of three is an exception: the first member and
 * one other member are enough. The time of each lease begins again when the first member starts.
 *
 * <p><b>Passwords.</b> The hash is PBKDF2, with 200,000 rounds at the default {@code --bcrypt-cost}
 * of 10. Raising the cost by 1 doubles the rounds.
 *
 * <p><b>A restore without members.</b> If you restore or import without {@code --initial-cluster},
 * the new store has only one member. At its first start, that member refuses to run if the flags
 * name other members.
 *
 * <p><b>Flags that differ.</b> A member listens for peers at one URL, which it remembers. No URL
 * may be a Unix socket. The heartbeat interval is a fifth of {@code --election-timeout}. {@code
 * --quota-backend-bytes} is at most half of Java's heap. {@code --max-request-bytes} is at most 10
 * MiB, and at most 1/48 of the heap. For a write that is sent as JSON, the heap must be 90 times as
 * large as the write. The store syncs in spite of {@code --unsafe-no-fsync}.
 *
 * <p><b>A member that you add later</b> starts with the settings that {@code etcdctl member add}
 * prints.
 *
 * <p><b>Flags that work as in etcd</b> include {@code --auto-compaction-…}, {@code --max-txn-ops},
 * {@code --max-concurrent-streams} and {@code --watch-progress-notify-interval}. The store also
 * obeys {@code --cert-file}, {@code --key-file}, {@code --trusted-ca-file} and {@code
 * --client-cert-auth}, and the same flags with {@code --peer-}. But peers always check each other.
 * In the configuration file, a time without a unit is in nanoseconds.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.store.flags;

import org.jspecify.annotations.NullMarked;
