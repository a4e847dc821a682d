/**
 * The controller's records in ZooKeeper.
 *
 * <p>Build the jar with {@code build/mvn -DskipTests -pl :controller-zookeeper -am package}, and
 * list the jar under {@code jars} in the controller's file. {@code store: {kind: zookeeper,
 * endpoints: […]}} names a ZooKeeper ensemble, without TLS. Further keys are {@code prefix} (by
 * default {@code /quorate}), {@code user} and {@code password-file}.
 *
 * <p>Internal: a controller's file names the jar, and the kind {@code zookeeper}.
 */
@NullMarked
package io.quorate.control.zookeeper;

import org.jspecify.annotations.NullMarked;
