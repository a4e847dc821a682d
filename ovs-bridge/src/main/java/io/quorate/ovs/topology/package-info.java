/**
 * Builds a described fabric out of Open vSwitch bridges, network namespaces and veth pairs, and
 * removes it again, including what a killed run left behind. This package does not know what runs
 * on the fabric.
 *
 * <p>The daemons of Open vSwitch run in the namespace {@code q-NAME-sw}, and a replica's process is
 * behind port 100 of its switch. No setting of the whole machine is changed.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.topology;

import org.jspecify.annotations.NullMarked;
