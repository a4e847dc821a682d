package io.quorate.node.status;

import io.quorate.node.GroupStatus;
import io.quorate.node.engine.GroupContext;
import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;

/** A node's events for the JDK Flight Recorder. */
public final class FlightEvents {

  private FlightEvents() {}

  @Category("Quorate")
  @StackTrace(false)
  public abstract static class GroupEvent extends Event {
    @Label("Node")
    int node;

    @Label("Group")
    String group = "";

    public final void commitFor(GroupContext context) {
      node = context.self();
      group = context.name().text();
      commit();
    }
  }

  @Name("io.quorate.LeaderChange")
  @Label("Leader Change")
  static final class LeaderChange extends GroupEvent {
    @Label("Leader")
    int leader;
  }

  @Name("io.quorate.MembershipChange")
  @Label("Membership Change")
  static final class MembershipChange extends GroupEvent {
    @Label("Voters")
    String voters = "";

    @Label("Learners")
    String learners = "";
  }

  @Name("io.quorate.Snapshot")
  @Label("Snapshot")
  public static final class Snapshot extends GroupEvent {
    @Label("Slot")
    public long slot;

    @Label("Size")
    @DataAmount
    public long size;

    @Label("Written By Node")
    public int source;
  }

  @Name("io.quorate.SlowApply")
  @Label("Slow Apply")
  @Threshold("10 ms")
  public static final class SlowApply extends GroupEvent {
    @Label("Slot")
    public long slot;
  }

  static void leaderChanged(GroupContext group, GroupStatus status) {
    LeaderChange event = new LeaderChange();
    event.leader = status.leader();
    event.commitFor(group);
  }

  static void membersChanged(GroupContext group, GroupStatus status) {
    MembershipChange event = new MembershipChange();
    event.voters = status.voters().toString();
    event.learners = status.learners().toString();
    event.commitFor(group);
  }
}
