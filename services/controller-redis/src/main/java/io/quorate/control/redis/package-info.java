/**
 * The controller's records in Redis.
 *
 * <p>Build the jar with {@code build/mvn -DskipTests -pl :controller-redis -am package}, and list
 * the jar under {@code jars} in the controller's file. {@code store: {kind: redis, endpoints:
 * [HOST:PORT]}} names one Redis server. Further keys are {@code prefix} (by default {@code
 * quorate:}), {@code tls: yes} or {@code tls: {trust, certificate, key}}, {@code user} and {@code
 * password-file}.
 *
 * <p>Internal: a controller's file names the jar, and the kind {@code redis}.
 */
@NullMarked
package io.quorate.control.redis;

import org.jspecify.annotations.NullMarked;
