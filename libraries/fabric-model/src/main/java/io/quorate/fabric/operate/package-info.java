/**
 * Drives membership changes from outside a group and tracks their progress for the flow tables.
 * Simulated and live fabrics share this code and decide how and when switches are contacted.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.operate;

import org.jspecify.annotations.NullMarked;
