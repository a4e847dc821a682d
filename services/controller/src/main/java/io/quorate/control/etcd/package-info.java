/**
 * The controller's records in Quorate's store or in etcd. {@link
 * io.quorate.control.etcd.EtcdLayout} says which keys they have.
 *
 * <p><b>A full etcd.</b> If a controller restarts while etcd is full, the controller goes on
 * managing the switches that it owned before. While etcd is full, only 250 deletions are possible,
 * and statuses are not updated.
 *
 * <p>Internal: programs use {@code control.server}.
 */
@NullMarked
package io.quorate.control.etcd;

import org.jspecify.annotations.NullMarked;
