/**
 * Runs the experiments of {@code fabric.qualify} on real servers.
 *
 * <p>Start in {@code NamespaceLab}. The client and each copy of the server run on a {@code Box},
 * whose only {@code Cable} ends in this process, so nothing that they send leaves the lab.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.qualify;

import org.jspecify.annotations.NullMarked;
