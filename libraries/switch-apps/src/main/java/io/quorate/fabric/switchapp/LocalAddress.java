package io.quorate.fabric.switchapp;

import java.util.OptionalInt;

/**
 * A fact: the switches themselves have this address, so ARP resolves it to {@link FabricView#MAC}.
 *
 * @param vlan where the address is valid; empty for all VLANs
 */
public record LocalAddress(Ip ip, OptionalInt vlan) {}
