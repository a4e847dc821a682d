package io.quorate.ovs.mininet;

/**
 * Restores a setting of the network. It is stored before the setting changes, so it must do no harm
 * if the change has not happened.
 *
 * @param host in whose namespace the script runs; empty for that of the switches
 * @param script for {@code sh}
 */
record Undo(String host, String script) {}
