/**
 * The clock and scheduler interface shared by simulated and live fabrics.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.time;

import org.jspecify.annotations.NullMarked;
