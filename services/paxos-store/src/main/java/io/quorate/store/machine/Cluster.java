package io.quorate.store.machine;

import io.quorate.store.proto.AlarmMember;
import io.quorate.store.proto.AlarmRequest;
import io.quorate.store.proto.AlarmType;
import io.quorate.store.proto.ClusterState;
import io.quorate.store.proto.Member;
import io.quorate.store.status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the store knows of its members beside the group's own roster, and its alarms. */
public record Cluster(ClusterState state) {

  static final Cluster NEW = new Cluster(ClusterState.getDefaultInstance());

  /** The alarm of a full store belongs to no single member. */
  private static final AlarmMember FULL =
      AlarmMember.newBuilder().setAlarm(AlarmType.NOSPACE).build();

  private static final int ENTRIES_MAX = 100;

  public List<AlarmMember> alarms() {
    Stream<AlarmMember> full = state.getIsFull() ? Stream.of(FULL) : Stream.empty();
    return Stream.concat(state.getAlarmsList().stream(), full).distinct().toList();
  }

  /** Whether an operator has activated an alarm of this type. */
  boolean isActivated(AlarmType type) {
    return state.getAlarmsCount() > 0
        && state.getAlarmsList().stream().anyMatch(each -> each.getAlarm() == type);
  }

  Cluster withFull(boolean isFull) {
    return state.getIsFull() == isFull
        ? this
        : new Cluster(state.toBuilder().setIsFull(isFull).build());
  }

  static AlarmMember alarmOf(AlarmRequest request) {
    return AlarmMember.newBuilder()
        .setMemberID(request.getMemberID())
        .setAlarmValue(request.getAlarmValue())
        .build();
  }

  Cluster with(AlarmRequest request) {
    AlarmMember alarm = alarmOf(request);
    List<AlarmMember> alarms = new ArrayList<>(state.getAlarmsList());
    alarms.remove(alarm);
    boolean isActivation = request.getAction() == AlarmRequest.Action.ACTIVATE;
    if (isActivation && request.getAlarm() != AlarmType.NONE) {
      alarms.add(alarm);
    }
    if (alarms.size() > ENTRIES_MAX) {
      throw Code.RESOURCE_EXHAUSTED.with("at most " + ENTRIES_MAX + " alarms can be active");
    }
    return new Cluster(state.toBuilder().clearAlarms().addAllAlarms(alarms).build())
        .withFull(state.getIsFull() && (isActivation || !alarm.equals(FULL)));
  }

  /** What a member has said of itself. */
  public Optional<Member> member(long id) {
    return state.getMembersList().stream().filter(each -> each.getID() == id).findFirst();
  }

  /** Former members stay until newer entries push them out; the roster says who counts. */
  Cluster with(Member member) {
    List<Member> members = new ArrayList<>(state.getMembersList());
    members.removeIf(each -> each.getID() == member.getID());
    members.add(member);
    return new Cluster(
        state.toBuilder()
            .clearMembers()
            .addAllMembers(
                members.subList(Math.max(0, members.size() - ENTRIES_MAX), members.size()))
            .setHighestMemberId(Math.max(state.getHighestMemberId(), member.getID()))
            .build());
  }

  Cluster withIdAbove(long id) {
    long next = Math.max(state.getHighestMemberId(), id) + 1;
    return new Cluster(state.toBuilder().setHighestMemberId(next).build());
  }
}
