/**
 * The resources of OpenStack Neutron that the controller supports, and the rules that keep them
 * consistent. {@link io.quorate.control.neutron.NeutronModule} lists them. A write finds other
 * records by index only, so its cost does not grow with the store.
 *
 * <p>Offered to programs, so that their resources can refer to these.
 */
@NullMarked
package io.quorate.control.neutron;

import org.jspecify.annotations.NullMarked;
