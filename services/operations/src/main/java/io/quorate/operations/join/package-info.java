/**
 * {@code quorate control join}: configures a machine's Open vSwitch for the controller.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.join;

import org.jspecify.annotations.NullMarked;
