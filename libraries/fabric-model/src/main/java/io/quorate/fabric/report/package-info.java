/**
 * The result of a run, a campaign or a replay as one value, and the code that prints it as text or
 * JSON. It must not depend on the simulator or on real switches.
 *
 * <p>The lines {@code long wait} name the three worst causes, which are derived from the faults and
 * the topology. A cut path or a missing quorum is reported if a client has waited for two of the
 * longest election timeouts. Causes that are only possible are reported if a client has waited
 * longer than is allowed under a healthy leader.
 *
 * <p>In a run of nodes, the lines {@code long wait} do not examine paths.
 *
 * <p><b>Further files of a run directory.</b> {@code violation.json} has the nodes, slots and
 * requests of the first violation, for {@code explain}. {@code flows.txt} and {@code slots.txt}
 * have the flow counters and the slots' values, for {@code compare}. With a real server, {@code
 * server.yaml} has the server's command and version, and {@code requests.txt} has the user's
 * requests.
 *
 * <p>Internal: may change in any version. Scripts depend on the labels and the JSON keys.
 */
@NullMarked
package io.quorate.fabric.report;

import org.jspecify.annotations.NullMarked;
