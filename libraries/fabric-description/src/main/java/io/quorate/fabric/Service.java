package io.quorate.fabric;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The one address that clients send to, and how ordered packets are delivered.
 *
 * @param ipv4 virtual IPv4 address
 * @param mac virtual MAC address, in the low 48 bits
 * @param udpPort UDP port of the service
 * @param delivery what a switch does with an ordered value
 * @param agree replies of distinct hosts that must agree before the client is answered; 1 for the
 *     first, or {@link #MAJORITY}
 * @param machine the state machine in the switches; unused if packets are delivered
 * @param own the user's service; null for a built-in one
 */
public record Service(
    int ipv4,
    long mac,
    int udpPort,
    Delivery delivery,
    int agree,
    Machine machine,
    @Nullable ServiceClass own) {

  /** The default of {@code agree}: a majority of the hosts whose switches belong to the group. */
  public static final int MAJORITY = 0;

  public Service {
    Checks.within("UDP port of a service", udpPort, 1, 65_535);
    Checks.within("replies that must agree", agree, MAJORITY, Fabric.HOSTS_MAX);
  }

  /** How many of so many hosts must send a reply. */
  public int needed(int hosts) {
    return agree == MAJORITY ? hosts / 2 + 1 : agree;
  }

  /** The same address with another of the user's services, or with the built-in one. */
  public Service with(@Nullable ServiceClass other) {
    return new Service(ipv4, mac, udpPort, delivery, agree, machine, other);
  }

  public enum Delivery {
    /** The ordered packet is rewritten for each local service host and output on its port. */
    PACKETS,
    /** The ordered value is a command, applied to a state machine in the switch's replica. */
    STATE_MACHINE
  }

  /** The built-in state machines. */
  public enum Machine {
    /** Single keys with get, put, append, compare-and-set and delete. */
    KEY_VALUE,
    /** That of {@code quorate store}, with revisions, transactions and leases; simulated only. */
    STORE,
    /** The hosts run {@code quorate control}, its store and its switches; simulated only. */
    CONTROLLER;

    /** As a fabric file has it. */
    String word() {
      return this == KEY_VALUE ? "kv" : name().toLowerCase(Locale.ROOT);
    }
  }
}
