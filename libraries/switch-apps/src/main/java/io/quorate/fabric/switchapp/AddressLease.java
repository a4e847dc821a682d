package io.quorate.fabric.switchapp;

import java.util.OptionalInt;

/**
 * A fact: this Ethernet address has leased this IP address. {@link FabricView#hosts} shows it.
 *
 * @param vlan where the lease is valid; empty for all VLANs
 */
public record AddressLease(Ip ip, Mac mac, OptionalInt vlan) {

  public AddressLease(Ip ip, Mac mac) {
    this(ip, mac, OptionalInt.empty());
  }
}
