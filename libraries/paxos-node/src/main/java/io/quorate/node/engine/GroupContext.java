package io.quorate.node.engine;

import io.quorate.node.RequestId;
import io.quorate.node.log.GroupLog;
import io.quorate.node.peers.BulkLane;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.Peers;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Envelope;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Gives the parts of one group access to their node: its clock, peers and background threads. */
public final class GroupContext {

  /** Blocking work for a background thread. */
  @FunctionalInterface
  public interface Task<T> {
    T run() throws IOException;
  }

  private final NodeContext node;
  private final GroupName name;
  private final StateMachine machine;
  private final AtomicInteger backgroundTasks = new AtomicInteger();
  private Executor supervisor = Runnable::run;
  private int clusterId = Envelope.NO_CLUSTER_ID;

  public GroupContext(NodeContext node, GroupName name, StateMachine machine) {
    this.node = node;
    this.name = name;
    this.machine = machine;
  }

  /** Sets what runs the group's tasks on the loop, and stops the group if one of them throws. */
  void superviseWith(Executor executor) {
    supervisor = executor;
  }

  public NodeContext node() {
    return node;
  }

  public GroupName name() {
    return name;
  }

  public StateMachine machine() {
    return machine;
  }

  public int self() {
    return node.config().id();
  }

  /** The current tick. */
  public long now() {
    return node.ticks;
  }

  public RandomGenerator random() {
    return node.environment().random();
  }

  public Peers peers() {
    return node.peers();
  }

  public GroupLog log() {
    return node.log().group(name.text());
  }

  public int clusterId() {
    return clusterId;
  }

  public void setClusterId(int id) {
    clusterId = id;
  }

  public void send(int peer, NodeFrame frame) {
    send(List.of(peer), frame);
  }

  public void send(Collection<Integer> peers, NodeFrame frame) {
    node.peers().send(peers, name.key(), clusterId, frame);
  }

  public void forward(int leader, RequestId first, NodeFrame.Forward frame) {
    long key = name.key();
    node.peers().send(List.of(leader), key, clusterId, frame, BulkLane.commands(key, first));
  }

  /** Runs a task on the loop, unless the group has stopped by then; callable from any thread. */
  public void later(Runnable task) {
    node.environment().loop().execute(() -> supervisor.execute(task));
  }

  /** Runs a task in the background, and then one of the two callbacks on the loop. */
  public <T> void inBackground(Task<T> task, Consumer<T> done, Consumer<Throwable> failed) {
    backgroundTasks.incrementAndGet();
    node.environment()
        .background()
        .execute(() -> {
          try {
            T result = task.run();
            later(() -> done.accept(result));
          } catch (Throwable e) {
            later(() -> failed.accept(e));
          } finally {
            backgroundTasks.decrementAndGet();
          }
        });
  }

  boolean hasBackgroundTasks() {
    return backgroundTasks.get() > 0;
  }

  @Override
  public String toString() {
    return "group " + name.text() + " at node " + self();
  }
}
