package io.quorate.node;

import io.quorate.node.log.GroupLog;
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
final class GroupContext {

  /** Blocking work for a background thread. */
  @FunctionalInterface
  interface Task<T> {
    T run() throws IOException;
  }

  private final NodeContext node;
  private final GroupName name;
  private final StateMachine machine;
  private final AtomicInteger backgroundTasks = new AtomicInteger();
  private Executor supervisor = Runnable::run;
  private int clusterId = Envelope.NO_CLUSTER_ID;

  GroupContext(NodeContext node, GroupName name, StateMachine machine) {
    this.node = node;
    this.name = name;
    this.machine = machine;
  }

  /** Sets what runs the group's tasks on the loop, and stops the group if one of them throws. */
  void superviseWith(Executor executor) {
    supervisor = executor;
  }

  NodeContext node() {
    return node;
  }

  GroupName name() {
    return name;
  }

  StateMachine machine() {
    return machine;
  }

  int self() {
    return node.config().id();
  }

  /** The current tick. */
  long now() {
    return node.ticks;
  }

  RandomGenerator random() {
    return node.environment().random();
  }

  Peers peers() {
    return node.peers();
  }

  GroupLog log() {
    return node.log().group(name.text());
  }

  int clusterId() {
    return clusterId;
  }

  void setClusterId(int id) {
    clusterId = id;
  }

  void send(int peer, NodeFrame frame) {
    send(List.of(peer), frame);
  }

  void send(Collection<Integer> peers, NodeFrame frame) {
    node.peers().send(peers, name.key(), clusterId, frame);
  }

  void forward(int leader, RequestId first, NodeFrame.Forward frame) {
    long key = name.key();
    node.peers().send(List.of(leader), key, clusterId, frame, BulkLane.commands(key, first));
  }

  /** Runs a task on the loop, unless the group has stopped by then; callable from any thread. */
  void later(Runnable task) {
    node.environment().loop().execute(() -> supervisor.execute(task));
  }

  /** Runs a task in the background, and then one of the two callbacks on the loop. */
  <T> void inBackground(Task<T> task, Consumer<T> done, Consumer<Throwable> failed) {
    backgroundTasks.incrementAndGet();
    node.environment()
        .background()
        .execute(
            () -> {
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
