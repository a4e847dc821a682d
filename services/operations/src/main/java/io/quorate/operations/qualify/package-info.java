/**
 * Runs the experiments of {@code hosts.qualify} on real servers.
 *
 * <p>Start in {@code RealLab}, which chooses one of two labs. In {@code NamespaceLab}, for UDP, the
 * client and each copy run on a {@code Box}, whose only {@code Cable} ends in this process. {@code
 * LoopbackLab} takes TCP, and also UDP on a machine that allows no {@code Enclosure}.
 *
 * <p>In {@code NamespaceLab}, the client has the address 10.0.0.1, and may add addresses to its
 * {@code eth0}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.qualify;

import org.jspecify.annotations.NullMarked;
