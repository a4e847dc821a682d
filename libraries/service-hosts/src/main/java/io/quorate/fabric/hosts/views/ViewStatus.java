package io.quorate.fabric.hosts.views;

import java.util.List;

/**
 * The present view, as one member knows it.
 *
 * @param hosts the hosts that vote; none while the view is sealed
 * @param warnings why a local host cannot vote alone or must wait, each with its remedy
 */
public record ViewStatus(List<String> hosts, boolean isAlone, List<String> warnings) {
  public String words() {
    if (hosts.isEmpty()) {
      return "no host votes, because the view is sealed";
    }
    return isAlone ? hosts.getFirst() + " votes alone" : "all hosts vote";
  }
}
