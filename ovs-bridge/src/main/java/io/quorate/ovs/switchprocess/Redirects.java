package io.quorate.ovs.switchprocess;

import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.switchcontrol.FlowUpdate;
import io.quorate.openflow.Change;
import io.quorate.openflow.Detours;
import io.quorate.openflow.FlowSync;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Ballot;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Carries out a leader's redirects and releases: over OpenFlow on this machine's switches, and
 * through the agent on others. One that reaches no switch is dropped, because the {@link
 * FlowReconciler} repeats what matters. Not thread-safe.
 */
final class Redirects {
  private static final Scope DELETE_NOTHING = Scope.of(_ -> false, _ -> false, _ -> false);

  /** The agent answers before it passes a request on. */
  private static final Duration AGENT_TIMEOUT = Duration.ofMillis(500);

  private final Deployment live;
  private final HostOptions hosts;
  private final FlowBook book;
  private final LinkStates links;
  private final BiConsumer<String, Runnable> withoutCache;
  private final Map<String, DesiredTables> tables = new HashMap<>();

  /** {@code withoutCache} runs a change of the named switch, as {@link CacheLease} does. */
  Redirects(
      Deployment live,
      HostOptions hosts,
      FlowBook book,
      LinkStates links,
      BiConsumer<String, Runnable> withoutCache) {
    this.live = live;
    this.hosts = hosts;
    this.book = book;
    this.links = links;
    this.withoutCache = withoutCache;
  }

  void apply(PeerRequest request) {
    if (!live.part().has(request.switchName())) {
      passOn(request);
    } else if (links.connection(request.switchName()).isConnected()) {
      switch (request) {
        case PeerRequest.Redirect(FlowUpdate.Redirect update) -> redirect(update);
        case PeerRequest.Release(FlowUpdate.Release update) -> release(update);
      }
    }
  }

  private void passOn(PeerRequest request) {
    try (ControlSocket.Client agent =
        ControlSocket.Client.connect(new AgentFiles(live.runDirectory()).peersSocket())) {
      var _ = agent.send(request, ControlSocket.Done.class, AGENT_TIMEOUT);
    } catch (IOException e) {
      throw new TopologyException("the agent does not answer: " + e.getMessage(), e);
    }
  }

  private DesiredTables tables(String switchName) {
    return tables.computeIfAbsent(
        switchName,
        name -> new DesiredTables(live, hosts, live.switchNamed(name), book, new Detours()));
  }

  /** No frame meets a claim, so the switch's cache stays open while only that is renewed. */
  private void redirect(FlowUpdate.Redirect redirect) {
    DesiredTables wanted = tables(redirect.switchName());
    Claims claims = wanted.claims(redirect.serviceIndex());
    OpenFlowSwitch other = links.connection(redirect.switchName());
    List<SwitchFlow> held = other.readFlows();
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.AddFlow(claims.entry(redirect.ballot())));
    if (redirect.prevails(claims.among(held))) {
      SwitchTables have = new SwitchTables(List.of(), List.of(), held);
      changes.addAll(
          FlowSync.diff(have, wanted.leaderEntries(redirect), DELETE_NOTHING, other.version()));
    }
    if (changes.size() == 1) {
      other.apply(changes);
    } else {
      withoutCache.accept(redirect.switchName(), () -> other.apply(changes));
    }
  }

  private void release(FlowUpdate.Release release) {
    SwitchFlow claim =
        DesiredTables.claims(live, book, release.serviceIndex())
            .entry(new Ballot(0, release.node()));
    links.connection(release.switchName()).apply(List.of(new Change.DeleteFlow(claim)));
  }
}
