package io.quorate.ovs.mininet;

/**
 * A client behind a router. The fabric gives it a port of its own at the router's switch, so that
 * the simulator and the flow plan need know no routers; the installed flows use the router's port.
 *
 * @param planned the client's port in the fabric, which the bridge does not have
 * @param port the router's port
 * @param routerMac the router's address on that port
 */
public record RoutedClient(String name, String switchName, int planned, int port, long routerMac) {}
