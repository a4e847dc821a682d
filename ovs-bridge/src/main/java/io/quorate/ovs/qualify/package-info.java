/**
 * Runs the experiments of {@code fabric.qualify} on real servers.
 *
 * <p>Start in {@code RealLab}, which chooses one of two labs. In {@code NamespaceLab}, for UDP, the
 * client and each copy run on a {@code Box}, whose only {@code Cable} ends in this process. {@code
 * LoopbackLab} takes TCP, and also UDP on a machine that allows no {@code Enclosure}.
 *
 * <p>In {@code NamespaceLab}, the client has the address 10.0.0.1, and may add addresses to its
 * {@code eth0}.
 *
 * <p><b>Without user namespaces,</b> these limits apply to a server, in {@code qualify} and in the
 * simulator:
 *
 * <ul>
 *   <li>The server cannot reach its own ports by TCP or UDP, and has no POSIX message queues.
 *   <li>The server sees the machine's interfaces, and sees real ids in System V IPC objects.
 *   <li>If the server starts a statically linked program, that program does not find {@code
 *       $SERVER_DIR}.
 *   <li>A robust mutex stays locked if its owner aborts.
 * </ul>
 *
 * <p><b>Exit codes.</b> {@code qualify} exits with 2 if the server does not start, the client sends
 * nothing, or the server sends nothing but a greeting on each new connection. The command exits
 * with 3 if the client also failed on plain Linux, the server never answered, the time ran out, or
 * some experiment could not be run.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.qualify;

import org.jspecify.annotations.NullMarked;
