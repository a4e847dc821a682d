package io.quorate.trunk.udp;

/** An endpoint at a peer. */
public record RemoteEndpoint(int peer, int id) {}
