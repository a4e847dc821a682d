package io.quorate.node.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.GroupStatus;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.backups.BackupJob;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.FormatGate;
import io.quorate.node.commands.GroupOperation;
import io.quorate.node.commands.LocalQueries;
import io.quorate.node.commands.OpenRequests;
import io.quorate.node.commands.Proposals;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.commands.Request;
import io.quorate.node.commands.Sequencer;
import io.quorate.node.membership.AddressBook;
import io.quorate.node.membership.CreationGuard;
import io.quorate.node.membership.PendingChanges;
import io.quorate.node.membership.Reconfigurer;
import io.quorate.node.membership.Roster;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.snapshots.CatchUpClient;
import io.quorate.node.snapshots.CatchUpServer;
import io.quorate.node.snapshots.Compaction;
import io.quorate.node.snapshots.Loader;
import io.quorate.node.snapshots.RecentValues;
import io.quorate.node.status.FlightEvents;
import io.quorate.node.status.MemberHealth;
import io.quorate.node.status.NodeHealth;
import io.quorate.node.status.Reporter;
import io.quorate.node.status.StateComparison;
import io.quorate.node.status.StatusPublisher;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A running member of a group. It routes requests, frames and the replica's effects to its parts.
 *
 * <p>A command goes from {@link Proposals} to the leader's {@link Sequencer}, through the replicas
 * ({@link ReplicaDriver}), and into every member's {@link ReplicatedState}.
 */
final class RunningMember implements ReplicaDriver.Listener {

  /** With this much unsynced, a member ignores further values and fetches them later. */
  private static final long UNSYNCED_BYTES_MAX = 64 << 20;

  private final GroupContext group;
  private final OpenRequests requests;
  private final StatusPublisher status;
  private final ReplicatedState state;
  private final RecentValues recent;
  private final ReplicaDriver driver;
  private final Replica replica;
  private final Sequencer sequencer;
  private final Proposals proposals;
  private final LocalQueries reads;
  private final Reconfigurer reconfigurer;
  private final PendingChanges changes;
  private final AddressBook addresses;
  private final CreationGuard guard;
  private final FormatGate gate;
  private final Compaction snapshots;
  private final CatchUpServer catchUpServer;
  private final CatchUpClient catchUpClient;
  private final MemberHealth health;
  private final StateComparison comparison;
  private final Reporter reporter;
  private Roster roster;
  private boolean statusChanged = true;
  private boolean removed;
  private boolean resigning;
  private long nextMaintenance;

  RunningMember(
      GroupContext group, Loader.Loaded loaded, OpenRequests requests, StatusPublisher status) {
    this.group = group;
    this.requests = requests;
    this.status = status;
    state = loaded.state();
    recent = loaded.recent();
    roster = state.roster();
    ReplicaConfig config = loaded.identity().replicaConfig(group.self(), group.name());
    driver = new ReplicaDriver(group, config, loaded.records(), this);
    replica = driver.replica();
    sequencer = new Sequencer(group, driver, state);
    proposals = new Proposals(group, state, sequencer, this::onResult);
    reads = new LocalQueries(group, driver, state);
    reconfigurer = new Reconfigurer(group, driver, state);
    changes = new PendingChanges(group, driver, state);
    addresses = new AddressBook(group, replica, state, loaded.metadata());
    guard = new CreationGuard(group, replica, loaded.identity().founders());
    gate = new FormatGate(group, state);
    snapshots = new Compaction(group, driver, loaded);
    catchUpServer = new CatchUpServer(group, replica, recent, snapshots);
    catchUpClient = new CatchUpClient(group, replica, snapshots, proposals::snapshotInstalled);
    health = new MemberHealth(group, driver, reconfigurer, addresses, catchUpClient, snapshots);
    comparison = new StateComparison(group, state, snapshots);
    reporter = new Reporter(group, driver, state, reconfigurer, addresses, snapshots, comparison);
  }

  void start(Loader.Loaded loaded) {
    addresses.update();
    driver.step(new Event.Booted());
    // A crash may have come between a snapshot's download and the replica's record of it.
    loaded.snapshot().ifPresent(snapshot -> driver.install(snapshot.header()));
    driver.hurryIfAlone();
    nextMaintenance = group.now() + Ticks.ELECTION;
    publishStatus();
  }

  // ---------------------------------------------------------------- input

  /** Only queues the request; the end of the turn or the next tick acts on it. */
  void submit(Request request) {
    switch (request.operation()) {
      case GroupOperation.Read read when read.local() -> reads.add(request, true);
      case GroupOperation.Create _ -> request.answer();
      case GroupOperation.WriteBackup(BackupJob job) -> job.start(group, request);
      case GroupOperation.Snapshot _ -> snapshots.request(request);
      case GroupOperation.Report _ -> reporter.request(request);
      case GroupOperation _ when removed ->
          request.fail(Reason.NOT_A_MEMBER, MemberHealth.NOT_A_MEMBER);
      case Command.Change change -> submit(request, change);
      case Command.Claim _ when !replica.isLeader() ->
          request.refuse(Reason.NOT_LEADER, "this node does not lead", null);
      case Command.Conditional _ -> gate.pass(request, proposals::add);
      case Command _ -> proposals.add(request);
      case GroupOperation.Read _, GroupOperation.Barrier _ -> reads.add(request, false);
      case GroupOperation.TransferLeadership _ -> changes.add(request);
    }
  }

  private void submit(Request request, Command.Change change) {
    if (change instanceof Command.Add add) {
      group.peers().routes().suggest(add.node(), add.address().address());
    }
    switch (change) {
      case Command.Add add when add.asLearner() -> gate.pass(request, proposals::add);
      case Command.Add _ -> proposeVoter(request, change.node());
      case Command.Promote _ -> gate.pass(request, _ -> proposeVoter(request, change.node()));
      case Command.Remove _ -> proposals.add(request);
    }
  }

  private void proposeVoter(Request request, int node) {
    if (guard.admits(request, node, state.roster())) {
      proposals.add(request);
    }
  }

  void dropEndedRequests() {
    proposals.dropEnded();
    reads.dropEnded();
  }

  void receive(int peer, int clusterId, NodeFrame frame) {
    if (clusterId == group.clusterId() || addresses.mayAnswer(peer, clusterId, frame)) {
      receive(peer, frame);
    } else if (clusterId == Envelope.NO_CLUSTER_ID && frame instanceof NodeFrame.Forward forward) {
      addresses.onForwardWithoutGroup(peer, forward);
    } else if (frame instanceof NodeFrame.Paxos(Envelope envelope)) {
      driver.step(new Event.Received(envelope)); // The replica drops it, and reports the mismatch.
    }
  }

  private void receive(int peer, NodeFrame frame) {
    switch (frame) {
      case NodeFrame.Paxos(Envelope envelope) -> onPaxos(peer, envelope);
      case NodeFrame.Forward(byte[] batch) -> sequencer.add(batch);
      case NodeFrame.ReadIndexRequest(long id) -> reads.onIndexRequest(peer, id);
      case NodeFrame.ReadIndex(long id, long slot) -> reads.onIndex(id, slot);
      case NodeFrame.Discover _, NodeFrame.Describe _ ->
          group.send(peer, addresses.describe(changes.votingAt()));
      case NodeFrame.Description description -> {
        addresses.onDescription(description);
        publishStatus();
        changes.onVoting(peer, description.votingAt());
      }
      case NodeFrame.Absent _ -> {}
      case NodeFrame.DiskLost _ -> reconfigurer.onDiskLost(peer);
      case NodeFrame.HandOver(int to) -> driver.step(new Event.HandOver(to));
      case NodeFrame.SnapshotPending _ -> catchUpClient.onPending(peer);
      case NodeFrame.SnapshotOffer offer -> catchUpClient.onOffer(peer, offer);
      case NodeFrame.SnapshotFetch fetch -> catchUpServer.onFetch(peer, fetch);
      case NodeFrame.SnapshotChunk chunk -> catchUpClient.onChunk(peer, chunk);
      case NodeFrame.SnapshotDamaged(long slot) -> catchUpServer.onDamaged(slot, "wrong checksum");
      case NodeFrame.Digest digest -> comparison.onDigest(peer, digest);
      case NodeFrame.ProgressRequest _ -> group.send(peer, reporter.progress());
      case NodeFrame.Progress progress -> reporter.answer(progress);
    }
  }

  private void onPaxos(int peer, Envelope envelope) {
    switch (envelope.message()) {
      case Message.Repair repair -> {
        catchUpServer.onRepair(peer, repair);
        return;
      }
      case Message.Accept _, Message.Chosen _
          when group.node().log().unsyncedBytes()
              > Math.min(UNSYNCED_BYTES_MAX, group.node().config().bufferBytes()) -> {
        return;
      }
      case Message.Accept accept -> proposals.onAccept(accept);
      case Message.Chosen _ -> catchUpClient.heardFrom(peer);
      case Message.Ack ack -> reconfigurer.onAck(peer, ack.deliveredBelow());
      case Message.Trust trust -> onHeartbeat(peer, trust);
      default -> {}
    }
    driver.step(new Event.Received(envelope));
  }

  private void onHeartbeat(int leader, Message.Trust trust) {
    reporter.onChosen(trust.chosenBelow());
    if (replica.isRecovering()) {
      group.send(leader, new NodeFrame.DiskLost());
    }
  }

  void linkChanged(int peer, boolean up) {
    if (replica.audience().contains(peer)) {
      driver.step(new Event.Link(peer, up));
    }
    if (!up) {
      catchUpClient.onLinkDown(peer);
    } else if (peer == replica.trusted()) {
      leaderChanged();
    }
  }

  // ---------------------------------------------------------------- turns and ticks

  void release() {
    if (statusChanged) {
      publishStatus();
    }
    driver.release();
    reads.answer();
    status.publishApplied(state.nextSlot());
  }

  void flush() {
    driver.tick();
    if (!roster.equals(state.roster())) {
      roster = state.roster();
      addresses.onMembersChanged();
      statusChanged = true;
    }
    int leader = driver.reachableLeader();
    if (leader != 0 && replica.isNeeded(group.self())) {
      proposals.flush(leader, replica);
      reads.flush(leader);
    }
    sequencer.flush();
    release();
  }

  /** The ticks that this member can sleep through, if nothing else happens. */
  int quietTicks() {
    return sequencer.isEmpty() ? Math.min(replica.quietTicks(), Ticks.HEARTBEAT) : 0;
  }

  void tick() {
    driver.tick();
    health.tick();
    reporter.tick();
    reconfigurer.tick();
    snapshots.tick();
    catchUpServer.tick();
    catchUpClient.tick();
    if (group.now() >= nextMaintenance) {
      nextMaintenance = group.now() + Ticks.ELECTION;
      maintain();
    }
    if (statusChanged) {
      publishStatus();
    }
    removed = !replica.isNeeded(group.self()) && !replica.isRecovering() && lagSlots() == 0;
    gate.tick();
    changes.tick();
  }

  private void maintain() {
    statusChanged = true;
    addresses.askIfIncomplete(); // Even a removed node, which a new leader may add again.
    if (!snapshots.isBusy()
        && group.node().environment().disk().snapshots().isLost(group.name().fileName())) {
      catchUpServer.onDamaged(snapshots.slot(), "its file was deleted");
    }
    if (snapshots.freeMemoryIfIdle()) {
      dropEndedRequests();
    }
    if (replica.isLeader()) {
      comparison.startIfDue(sequencer);
    }
    if (replica.isLeader() && state.format() < group.node().config().format()) {
      upgrade(reconfigurer.commonFormat(addresses.members()));
    }
  }

  private void upgrade(int format) {
    if (format > state.format()) {
      long timeoutNs = group.node().config().electionTimeout().toNanos();
      Request request = requests.create(new Command.Upgrade(format), 0, timeoutNs);
      if (!request.isDone()) {
        requests.track(request);
        proposals.add(request);
      }
    }
  }

  /** Hands leadership over before the node closes; only once, since the others may close too. */
  void resign() {
    int successor = replica.isLeader() && !resigning ? reconfigurer.successor() : 0;
    if (successor != 0) {
      resigning = true;
      driver.step(new Event.HandOver(successor));
    }
  }

  boolean hasResigned() {
    return !resigning
        || reconfigurer.successor() == 0
        || (!replica.isHandingOver() && replica.trusted() != 0);
  }

  // ---------------------------------------------------------------- the replica's effects

  @Override
  public void deliver(long slot, Value value) {
    if (slot < state.nextSlot()) {
      return; // A snapshot has overtaken it.
    }
    if (slot > state.nextSlot()) {
      throw new AssertionError("slot " + slot + " is delivered before slot " + state.nextSlot());
    }
    FlightEvents.SlowApply event = new FlightEvents.SlowApply();
    event.begin();
    state.apply(value, proposals);
    event.slot = slot;
    event.commitFor(group);
    recent.add(value);
    snapshots.onApplied(value);
    comparison.onApplied();
  }

  private void onResult(Request request, byte[] result) {
    if (request.operation() instanceof Command.Conditional && result.length == 0) {
      request.refuse(Reason.NOT_LEADER, "another leader has taken over", null);
    } else if (!(request.operation() instanceof Command.Change)) {
      request.answer(result);
    } else if (result.length == 0) {
      changes.add(request);
    } else {
      request.refuse(Reason.INVALID_CHANGE, new String(result, UTF_8), null);
    }
  }

  @Override
  public void send(List<Integer> to, Envelope envelope) {
    boolean isRepair = envelope.message() instanceof Message.Repair;
    group.send(isRepair ? catchUpClient.route(to) : to, new NodeFrame.Paxos(envelope));
  }

  @Override
  public void answer(long session, Message message) {
    if (session < 0) {
      sequencer.onAnswer(session, message);
      reconfigurer.onAnswer(session, message);
    } else if (message instanceof Message.Reply(Value reply)) {
      reads.onConfirmed((int) session, reply.sequence());
    }
  }

  @Override
  public void leaderChanged() {
    statusChanged = true;
    proposals.resend();
    reads.resend();
  }

  @Override
  public void configurationChanged() {
    statusChanged = true;
    removed = false;
  }

  // ---------------------------------------------------------------- status

  Collection<Integer> nodes() {
    return addresses.nodes();
  }

  long lagSlots() {
    return reporter.lagSlots();
  }

  private void publishStatus() {
    statusChanged = false;
    Configuration now = replica.configuration();
    Set<Integer> learners = new TreeSet<>(now.learners());
    learners.addAll(state.roster().learners());
    learners.removeAll(now.acceptors());
    status.publish(
        new GroupStatus(
            group.self(),
            replica.trusted(),
            now.acceptors(),
            List.copyOf(learners),
            state.format(),
            NodeHealth.both(comparison.problem(), health.report(guard.warning()))));
  }

  String obstacle() {
    return health.obstacle();
  }
}
