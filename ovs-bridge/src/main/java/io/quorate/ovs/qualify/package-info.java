/**
 * Runs the experiments of {@code fabric.qualify} on real servers.
 *
 * <p>Start in {@code RealLab}, which chooses one of two labs. In {@code NamespaceLab}, for UDP, the
 * client and each copy run on a {@code Box}, whose only {@code Cable} ends in this process. {@code
 * LoopbackLab} takes TCP, and also UDP on a machine that allows no {@code Enclosure}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.qualify;

import org.jspecify.annotations.NullMarked;
