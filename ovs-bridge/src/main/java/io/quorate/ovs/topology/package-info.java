/**
 * Builds a described fabric out of Open vSwitch bridges, network namespaces and veth pairs, and
 * removes it again, including what a killed run left behind. This package does not know what runs
 * on the fabric.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.topology;

import org.jspecify.annotations.NullMarked;
