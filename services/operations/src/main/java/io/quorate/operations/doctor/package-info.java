/**
 * Checks the machine, live fabrics and a running Mininet, and reports what is missing or wrong and
 * how to fix it. It changes nothing.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.doctor;

import org.jspecify.annotations.NullMarked;
