/**
 * The interfaces that users implement: a service, its specification, and an ordering protocol to
 * replace Paxos. Test them with {@code io.quorate.testkit.Trial}.
 *
 * <p>Offered to programs; {@code docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.spi;

import org.jspecify.annotations.NullMarked;
