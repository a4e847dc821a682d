/**
 * Starts a member from etcd's flags. {@code EtcdFlags} collects them from the command line, the
 * environment or etcd's file, and {@code KnownFlags} says which are obeyed, ignored or refused.
 * {@code EtcdMember} turns them into a configuration, for which {@code InitialCluster} finds the
 * node's id and its peers. {@code EtcdRestore} reads those of a restore. {@code
 * docs/built-on/etcd-flags.md} is the manual.
 *
 * <p><b>Flags about members, data or security</b> stop the start with exit code 2, unless they have
 * etcd's default:
 *
 * <ul>
 *   <li>Members and data: {@code --discovery…}, {@code --proxy}, {@code --force-new-cluster},
 *       {@code --wal-dir}, {@code --enable-v2}.
 *   <li>Certificates: {@code --auto-tls}, {@code --…-crl-file}, {@code --…-allowed-cn}, {@code
 *       --…-allowed-hostname}, {@code --…client-cert-file}, {@code --cipher-suites}, {@code
 *       --tls-min-version}.
 *   <li>Clients: {@code --auth-token}, {@code --auth-token-ttl}, {@code --cors}, {@code
 *       --host-whitelist}, {@code --enable-grpc-gateway}.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.store.flags;

import org.jspecify.annotations.NullMarked;
