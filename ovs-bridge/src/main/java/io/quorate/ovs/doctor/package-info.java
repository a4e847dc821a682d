/**
 * Checks the machine, live fabrics and a running Mininet, and reports what is missing or wrong and
 * how to fix it. It changes nothing.
 *
 * <p><b>Kinds.</b> Each finding has a kind, which is a name that does not change between versions:
 *
 * <ul>
 *   <li>{@code program-missing}, {@code mininet}, {@code dhcp-client}: a program is not installed.
 *   <li>{@code tun-missing}, {@code capabilities}, {@code native-access}: {@code /dev/net/tun},
 *       root's rights, or Java's native access is missing.
 *   <li>{@code kernel-datapath}, {@code xdp-cache}, {@code netem}, {@code tcp-edge}: the kernel
 *       lacks a feature. In that order, the kinds concern Mininet's default switch, the XDP cache,
 *       Mininet's {@code TCLink}, and the option {@code --tcp}.
 *   <li>{@code criu}: CRIU is not installed, or fails a real dump and restore. Only images need
 *       CRIU.
 *   <li>{@code switch-not-running}: the system's Open vSwitch, which Mininet and {@code attach}
 *       need, does not answer.
 *   <li>{@code mininet-python}: the first {@code python3} on the path cannot import Mininet.
 *   <li>{@code checksum-offload}: an interface leaves checksums to hardware, so ping works while
 *       UDP and TCP do not.
 *   <li>{@code mtu-unequal}: the ends of a link differ in MTU.
 *   <li>{@code socket-buffers}: a switch's sockets are too small.
 *   <li>{@code shadowed-flow}: a flow is hidden by a single flow with a wider match.
 *   <li>{@code no-collector-set}: a {@code sample} action has no collector.
 *   <li>{@code process-ended}: a fabric has lost a process.
 *   <li>{@code leftover}: a killed run has left something behind.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.doctor;

import org.jspecify.annotations.NullMarked;
