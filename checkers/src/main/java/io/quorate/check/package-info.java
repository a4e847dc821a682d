/**
 * Checks histories for linearizability; start at {@link io.quorate.check.Checker}.
 *
 * <p>A {@code history} holds events in columns of primitives. A {@code model} says what each call
 * does to a state, and knows neither time nor concurrency. {@code Checker} chooses the engine: a
 * witness verifies the system's own order, {@code monitor} decides histories with distinct values
 * without a search, {@code search} tries orders partition by partition, and {@code knossos} alone
 * touches Clojure. {@code txn} checks transactions by cycles in their dependency graph.
 *
 * <p>A verdict of valid or invalid never depends on timing or chance. An engine may use half of the
 * heap.
 *
 * <p>{@code HistoryReader} reads a file, {@code Transactions.check} checks transactions, and {@code
 * HtmlReport.write} draws a history as a page.
 *
 * <p>Offered to programs, except for {@code Assumption} and {@code Recognition}.
 */
@NullMarked
package io.quorate.check;

import org.jspecify.annotations.NullMarked;
