/**
 * What a node needs from the machine that it runs on. The operating system provides one
 * implementation and the test kit's simulator another, so both run the same node.
 *
 * <p>Offered to programs; {@code docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.node.spi;

import org.jspecify.annotations.NullMarked;
