/**
 * The apps of an ordinary network: classifier, VLAN, DHCP, DNAT, L2, ARP and L3. They use only the
 * public contract in {@code io.quorate.fabric.switchapp}; {@code docs/files/pipeline.md} describes
 * their settings. {@link io.quorate.fabric.apps.SwitchApps} finds these and a user's apps by name.
 *
 * <p>Offered to programs; extend an app to override its {@code addGotos}.
 */
@NullMarked
package io.quorate.fabric.apps;

import org.jspecify.annotations.NullMarked;
