/**
 * An adapter for Knossos, Jepsen's checker, if it is on the class path. No other engine needs it.
 *
 * <p>The adapter works around these behaviours of Knossos:
 *
 * <ul>
 *   <li>Throws if a {@code fail} or {@code info} changes the value, or a process continues after
 *       {@code info}: drops failed calls, repeats the argument of crashed ones, and renumbers the
 *       process.
 *   <li>Treats a read of nil as a wildcard: writes nil as {@code :quorate/nil} and drops ignored
 *       reads.
 *   <li>Has few models, which cannot express an append, a failed cas, or an empty or crashed
 *       dequeue: gives Knossos the Java model for such a partition, through {@code ModelAdapter}.
 *   <li>Has no keys: runs it once per key.
 *   <li>Leaves threads running after a timeout: aborts the analysis and makes all threads daemons;
 *       one may still run for a while.
 *   <li>Loses exceptions in the {@code linear} worker: catches them when the thread dies.
 *   <li>Enumerates all orders of pending calls to explain a failure, and cannot be aborted
 *       meanwhile: requests only small explanations.
 *   <li>First explores up to 1,024 model states, which takes minutes for a queue: limits queues to
 *       16.
 *   <li>Has no memory limit: watches the growth of the live heap.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.knossos;

import org.jspecify.annotations.NullMarked;
