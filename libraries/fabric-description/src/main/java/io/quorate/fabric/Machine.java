package io.quorate.fabric;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One of the machines of a fabric.
 *
 * @param address its IPv4 address, for the control connections and the tunnels
 * @param runs its switches and hosts
 * @param interfaces by link name, the machine's own interface that carries the link
 */
public record Machine(
    String name, String address, List<String> runs, Map<String, String> interfaces) {
  public Machine {
    runs = List.copyOf(runs);
    interfaces = Collections.unmodifiableMap(new TreeMap<>(interfaces));
  }
}
