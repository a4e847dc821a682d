package io.quorate.fabric;

/**
 * One of a fabric's {@link Fabric#services}: its address, and the Paxos group that orders its
 * clients' packets. Services share switches and are otherwise independent.
 *
 * @param service the address that its clients send to
 * @param group its Paxos group
 */
public record Tenant(Service service, PaxosGroup group) {}
