/**
 * The controller's records in Quorate's store or in etcd. {@link
 * io.quorate.control.etcd.EtcdLayout} says which keys they have.
 *
 * <p><b>A full etcd.</b> If a controller restarts while etcd is full, the controller goes on
 * managing the switches that it owned before. While etcd is full, only 250 deletions are possible,
 * and statuses are not updated.
 *
 * <p><b>Settings.</b> In a controller's file, {@code store: {endpoints: […]}} names Quorate's store
 * or etcd. Further keys are {@code prefix} (by default {@code /quorate/}), {@code tls: {trust,
 * certificate, key}}, {@code user}, {@code password-file} and {@code compact}. With {@code store:
 * {member: a.yaml}}, a member of Quorate's store runs within the controller's process.
 *
 * <p><b>A full store.</b> Requests that need room get 503, while reads and deletions go on. Delete
 * resources, or raise the store's limit. If the store is etcd, also compact and defragment it, and
 * disarm its alarm.
 *
 * <p>Internal: programs use {@code control.server}.
 */
@NullMarked
package io.quorate.control.etcd;

import org.jspecify.annotations.NullMarked;
