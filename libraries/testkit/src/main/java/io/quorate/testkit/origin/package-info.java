/**
 * Ties a trial's saved run to the test that ran it: finds that test on the stack, records it in the
 * run directory, and calls it again to get the code under test for {@code quorate replay}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.testkit.origin;

import org.jspecify.annotations.NullMarked;
