package io.quorate.hosts.supervision;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.states.Shelf;

/** What the classes that supervise one host work with. */
abstract class HostPart {
  public final Host host;
  public final Feed feed;
  final Site site;
  final HostLife life;
  final HostRegisters registers;
  final HostKeeper keeper;
  final KeeperCalls calls;
  final Shelf shelf;
  final StartingFiles starting;
  final SavedStates states;

  HostPart(HostLife life) {
    this.life = life;
    this.feed = life.feed;
    this.host = feed.host;
    this.site = feed.site;
    this.registers = feed.registers;
    this.keeper = site.setup.keeper();
    this.calls = life.calls;
    this.shelf = life.shelf;
    this.starting = life.starting;
    this.states = shelf.states();
  }

  public final boolean isFed() {
    return life.phase() == Phase.FED;
  }

  /** True if the host needs a new server, or has one that is not fed yet. */
  public final boolean awaitsState() {
    return !isFed() && life.phase() != Phase.KEPT;
  }
}
