/**
 * Starts a member from etcd's flags. {@code EtcdFlags} collects them from the command line, the
 * environment or etcd's file, and {@code KnownFlags} says which are obeyed, ignored or refused.
 * {@code EtcdMember} turns them into a configuration, for which {@code InitialCluster} finds the
 * node's id and its peers. {@code docs/etcd-flags.md} is the manual.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.store.flags;

import org.jspecify.annotations.NullMarked;
