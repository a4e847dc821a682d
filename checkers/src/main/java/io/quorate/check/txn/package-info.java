/**
 * Checks transactions by their dependency graph, after Adya and Elle, and implements Jepsen's bank,
 * counter and set checks. Independent of the linearizability engines.
 *
 * <ul>
 *   <li><b>Unwritten values.</b> Reading a register value that no transaction wrote gives a remark,
 *       since there may be other writers. With {@code --closed-world} it is an anomaly. A value
 *       that a transaction wrote is attributed to it, unless an outside writer certainly wrote the
 *       same register. One unwritten value can therefore hide stale reads of its key, so use {@code
 *       --closed-world} when the history is complete. Likewise, give {@code --initial} if registers
 *       start with data: a stale read of the initial value that only real time or process order
 *       exposes otherwise passes {@code strict-serializable} as an outside write, even where the
 *       {@code strong-session} levels are unknown.
 *   <li><b>Initial values.</b> Registers start as nil and lists empty, unless {@code --initial}
 *       gives a value, a list such as {@code '[7 8]'}, or a map by key. Without the option, a
 *       register that is never read as nil starts as 0, false or {@code ""} if that was read before
 *       it was written (a value that is also written counts only if no key is nil), or as its only
 *       unwritten value if that was read before any write. A list starts with the elements that
 *       were read before any append, if a later read extends them. A remark reports such
 *       inferences, and an invalid verdict names an initial value that would make it valid. If the
 *       history passes only because a possible initial value is attributed to an outside writer,
 *       the verdict is unknown; {@code --initial nil} states that all keys start as nil.
 *   <li><b>Key order.</b> {@code --key-order linearizable} (or {@code sequential}) asserts that
 *       guarantee for each key. A violation is reported as {@code cyclic-versions}.
 *   <li><b>Own appends.</b> Unlike Elle, the checker removes a transaction's own appends from its
 *       reads before comparing lists, because below snapshot isolation other transactions may
 *       commit first.
 *   <li><b>Crashes.</b> A crashed transaction counts as committed if a committed one read its
 *       write.
 *   <li><b>Missing reads.</b> If a transaction commits with nil or {@code OK} instead of its steps,
 *       only its writes count. A violation stands, but the command rejects an otherwise valid
 *       history with such reads unless you pass {@code --answers txn=ok}. In the library, call
 *       {@code CompletionCheck.requireReads}.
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
 * <p>Offered to programs; {@code docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.check.txn;

import org.jspecify.annotations.NullMarked;
