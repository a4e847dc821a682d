/**
 * Checks transactions by their dependency graph, after Adya and Elle, and implements Jepsen's bank,
 * counter and set checks. Independent of the linearizability engines.
 *
 * <ul>
 *   <li><b>Initial values.</b> Registers start as nil and lists empty, unless {@code --initial}
 *       gives a value, a list such as {@code '[7 8]'}, or a map by key. Without the option, the
 *       checker infers initial values from early reads, but only to find and explain violations. A
 *       history that passes only with inferred values is unknown.
 *   <li><b>Unwritten values.</b> With {@code --initial}, reading a value that nobody wrote is an
 *       anomaly. With {@code --outside-writers}, clients outside the history may write anything but
 *       nil to a register, which also explains its stale reads. With neither option, such a history
 *       is at best unknown.
 *   <li><b>Key order.</b> {@code --key-order linearizable} (or {@code sequential}) asserts that
 *       guarantee for each key. A violation is reported as {@code cyclic-versions}.
 *   <li><b>Own appends.</b> Unlike Elle, the checker removes a transaction's own appends from its
 *       reads before comparing lists, because below snapshot isolation other transactions may
 *       commit first.
 *   <li><b>Crashes.</b> A crashed transaction counts as committed if a committed one read its
 *       write.
 *   <li><b>Missing reads.</b> If a transaction commits with nil or {@code OK} instead of its steps,
 *       only its writes count. A violation stands, but the command rejects an otherwise valid
 *       history with such reads unless you pass {@code --answers txn=ok}. In the library, it is
 *       unknown without {@code Terms.withUnrecordedReads}.
 *   <li><b>Keyed calls.</b> If calls have keys, each key is a separate store.
 * </ul>
 *
 * <p>From snapshot isolation upwards, a graph without cycles does not prove that a history is
 * valid. For these levels the checker also searches for an order that explains every read.
 *
 * <p>The weaker checks require the following:
 *
 * <ul>
 *   <li>{@code bank}: every read's balances add up to the same total. No balance is negative,
 *       except with {@code --overdraft}.
 *   <li>{@code jepsen-counter}: every value read lies between the sum of the acknowledged additions
 *       and the sum of the attempted additions. {@code g-counter} and {@code pn-counter} check only
 *       the final reads.
 *   <li>{@code jepsen-set}: the last read has every acknowledged element, and none that was never
 *       added.
 *   <li>{@code set-full}, {@code broadcast}, {@code g-set}: an element that was acknowledged or
 *       read is never lost for good.
 *   <li>{@code long-fork}: of two reads of the same keys, one sees every write that the other saw.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.txn;

import org.jspecify.annotations.NullMarked;
