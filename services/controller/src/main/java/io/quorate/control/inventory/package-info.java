/**
 * The records of switches, their interfaces and their owners, and which interface has which logical
 * port. {@link io.quorate.control.inventory.Bindings} has the rule for that.
 *
 * <p><b>Claims.</b> An interface claims a port by id or by name. A name is looked up only once,
 * when the interface first claims the port. Several interfaces may claim the same port, for example
 * while a virtual machine migrates. The port then goes to an interface that is up, preferably on
 * the switch that {@code binding:host_id} names. If these rules do not decide, the port stays where
 * it is.
 *
 * <p><b>Moving a router.</b> Each switch watches its tunnels to two witnesses with BFD. A switch
 * sends a router's traffic into a physical network only while it receives BFD packets from a
 * witness. So a switch that is cut off stops sending that traffic by itself. A router therefore has
 * at most one gateway switch, as long as {@code ovs-vswitchd} runs.
 *
 * <p>If a switch loses only its connections to the controllers, no router moves. A move takes some
 * seconds longer if a controller or the store fails at the same time, or while many switches get
 * large updates.
 *
 * <p>A switch that is cut off stops sending within 1.8 s, and the controller waits 2.1 s before it
 * moves the router. If the controller's clock runs more than a sixth faster than the switch's
 * clock, that wait is too short. The router can then have two gateways until the old gateway stops.
 * A new gateway announces each address once, by a gratuitous ARP. If the physical network misses
 * the announcement, it learns of the move from the router's next frame.
 *
 * <p>A gateway switch may lose all its witnesses. If the switch still has a controller, it keeps
 * those routers that have most of their ports on this switch. Outdated flow tables can lose frames,
 * but they never leak frames between networks, and never cause loops.
 *
 * <p><b>A restart.</b> A switch that restarts forgets which controller owns it. A former owner that
 * is cut off from the store can then install old tables, until the present owner connects.
 *
 * <p><b>Active ports.</b> A port is {@code ACTIVE} once its switch has confirmed the port's flows.
 * To wait until all other switches have their flows too, call {@code GET /v2.0/installed}.
 *
 * <p><b>When a router moves.</b> A router moves when its gateway switch loses its tunnels, its
 * physical network or its power. The router does not move back. A gateway switch stops forwarding
 * for its routers if it loses all witnesses and has no controller, even if it is the last switch
 * alive. A switch without a tunnel address cannot be watched. That switch's routers move when the
 * switch has the status {@code LOST}, even if the switch still forwards.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.control.inventory;

import org.jspecify.annotations.NullMarked;
