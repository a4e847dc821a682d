/**
 * Several machines with Open vSwitch, each in a network namespace, and hosts to plug into them: for
 * the controller's demo, its live tests and its benchmark. Start at {@link
 * io.quorate.operations.lab.SwitchLab}. This package does not know the controller.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.lab;

import org.jspecify.annotations.NullMarked;
