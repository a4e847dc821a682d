/**
 * The result of a run, a campaign or a replay as one value, and the code that prints it as text or
 * JSON. It must not depend on the simulator or on real switches.
 *
 * <p>Internal: may change in any version. Scripts depend on the labels and the JSON keys.
 */
@NullMarked
package io.quorate.fabric.report;

import org.jspecify.annotations.NullMarked;
