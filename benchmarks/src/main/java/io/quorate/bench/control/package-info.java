/** The network controller beside OVN. Start with {@code OvnTable}. */
@NullMarked
package io.quorate.bench.control;

import org.jspecify.annotations.NullMarked;
