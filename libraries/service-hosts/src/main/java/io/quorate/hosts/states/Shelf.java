package io.quorate.hosts.states;

import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.site.Site;

/** The saved states that a member's hosts share, and what keeps those states new. */
public record Shelf(
    SavedStates states, SaveTimes times, SaveTurns turns, StateCopy copy, ServerFiles files) {

  public static Shelf of(Site site, OrderedPackets packets, Runnable wake) {
    SavedStates states = new SavedStates(site, packets);
    SaveTimes times = new SaveTimes(site, packets.log, states);
    ServerFiles files = new ServerFiles(site.setup.files(), packets);
    return new Shelf(
        states,
        times,
        new SaveTurns(site, states),
        new StateCopy(site, packets.log, states, times, files, wake),
        files);
  }
}
