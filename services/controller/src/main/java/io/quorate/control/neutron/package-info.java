/**
 * The resources of OpenStack Neutron that the controller supports, and the rules that keep them
 * consistent. {@link io.quorate.control.neutron.NeutronModule} lists them. A write finds other
 * records by index only, so its cost does not grow with the store.
 *
 * <p><b>Differences from Neutron.</b> Port ranges are for TCP and UDP only. A router's gateway has
 * one address. A user with the role {@code member} can connect a router only to networks of the
 * user's own project.
 *
 * <p><b>Tempest.</b> Tempest 33 is OpenStack's test suite. The controller passes 121 of Tempest's
 * network API tests that do not need IPv6. Three of the tests fail, because they need subnet pools
 * or agents.
 *
 * <p>Offered to programs, so that their resources can refer to these.
 */
@NullMarked
package io.quorate.control.neutron;

import org.jspecify.annotations.NullMarked;
