/** The simulator beside that of another checkout. */
@NullMarked
package io.quorate.bench.sim;

import org.jspecify.annotations.NullMarked;
