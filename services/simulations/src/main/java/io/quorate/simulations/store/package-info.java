/**
 * The store inside simulated switches. Start at {@code StoreApplication}. {@code StoreClient} draws
 * requests as text, {@code TextStore} gives them to the store's state machine, and {@code
 * Specification} says what each must answer. The tests run the store's services in simulated nodes
 * against the same specification.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.simulations.store;

import org.jspecify.annotations.NullMarked;
