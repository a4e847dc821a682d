package io.quorate.ovs.switchprocess;

import io.quorate.fabric.plan.FlowBook;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.Deployment;
import java.util.Set;

/**
 * An agent's connections to the switches of its own machine. They work while a switch's process is
 * dead or stopped.
 */
public final class MachineSwitches implements AutoCloseable {
  private final LinkStates links;
  private final Redirects redirects;

  /** {@code changed} runs on a connection's thread when a port may have changed. */
  public MachineSwitches(Deployment live, HostOptions hosts, Runnable changed) {
    this.links = new LinkStates(live, "", Set::of, changed, (_, _) -> {});
    this.redirects =
        new Redirects(
            live,
            hosts,
            new FlowBook(live.fabric()).withoutOtherApps(),
            links,
            (name, change) -> CacheLease.change(live, name, change));
  }

  /** The links whose port on this machine is not live. For one thread. */
  public Set<String> linksDown() {
    return links.poll();
  }

  /** Changes a switch of this machine. For one thread. */
  public void apply(PeerRequest request) {
    redirects.apply(request);
  }

  @Override
  public void close() {
    links.close();
  }
}
