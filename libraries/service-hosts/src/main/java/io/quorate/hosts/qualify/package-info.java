/**
 * Decides whether a server can be replicated, by experiments on copies of it.
 *
 * <p>Start in {@code Qualification}. It has a {@code Lab} run the user's client against one copy,
 * lets {@code Feeds} give the same requests to others, and compares their {@code Transcript}s.
 * {@code Experiments} then varies one of the {@code Conditions} at a time. Processes, sockets and
 * the real clock stay behind {@code Lab} and {@code Copy}.
 *
 * <p>In deterministic mode, two copies with other host names and addresses get the first copy's
 * requests and ticks. The client also runs against plain Linux. If the client succeeds only there,
 * deterministic mode is the cause. A refused system call fails on all hosts alike, and does not
 * change the verdict.
 *
 * <p>Without that mode, a second plain copy gets the requests without their pauses, as a restarted
 * host does. Further copies get another seed, another host, a start one day later, or pauses of up
 * to a day. Up to eight overlapping requests reveal threads. A copy that cannot write outside
 * {@code $SERVER_DIR} reveals a dependence on files.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.qualify;

import org.jspecify.annotations.NullMarked;
