package io.quorate.fabric.switchcontrol;

import static io.quorate.fabric.switchcontrol.FlowReconciler.CHECK_MAX_NS;
import static io.quorate.fabric.switchcontrol.FlowReconciler.CHECK_MIN_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.switchcontrol.FlowUpdate.Redirect;
import io.quorate.fabric.switchcontrol.FlowUpdate.Synchronise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class FlowReconcilerTest {

  private static final Fabric FABRIC = TestFabrics.shipped("wan-three");
  private static final long MS = 1_000_000;

  private final FlowReconciler s1 = reconciler(FABRIC, "S1");
  private final FlowReconciler s2 = reconciler(FABRIC, "S2");
  private final FlowReconciler s3 = reconciler(FABRIC, "S3");

  /** The node that each switch's flows point to. */
  private final Map<String, Integer> flows = new TreeMap<>();

  private long nowNs;

  private static FlowReconciler reconciler(Fabric fabric, String switchName) {
    return new FlowReconciler(
        fabric,
        switchName,
        fabric.services().stream().map(each -> Participants.initial(each.group())).toList());
  }

  /** Applies the updates of the own switch, and returns the redirects, which are in flight. */
  private List<Redirect> run(String switchName, FlowReconciler reconciler) {
    List<Redirect> sent = new ArrayList<>();
    for (FlowUpdate next = reconciler.next(nowNs); next != null; next = reconciler.next(nowNs)) {
      switch (next) {
        case Synchronise own -> flows.put(switchName, own.leaders().getFirst());
        case Redirect redirect -> sent.add(redirect);
      }
    }
    return sent;
  }

  private void land(List<Redirect> redirects) {
    redirects.forEach(each -> flows.put(each.switchName(), each.leader()));
  }

  private Synchronise synchronisation(FlowReconciler reconciler) {
    return (Synchronise) Objects.requireNonNull(reconciler.next(nowNs));
  }

  @Test
  void aFollowerChangesOnlyItsOwnSwitch() {
    s2.leaderChanged(0, 1);

    assertThat(run("S2", s2)).isEmpty();
    assertThat(flows).containsExactly(Map.entry("S2", 1));
  }

  @Test
  void aNewLeaderUpdatesItsOwnSwitchAndThenRedirectsEachOtherMemberOnce() {
    s2.leaderChanged(0, 2);

    assertThat(synchronisation(s2).leaders()).containsExactly(2);
    assertThat(run("S2", s2)).extracting(Redirect::switchName).containsExactly("S1", "S3");
    nowNs = s2.dueNs();
    assertThat(run("S2", s2)).isEmpty();
  }

  @Test
  void aRedirectConcernsOnlyTheServiceThatIsLed() {
    Fabric two = TestFabrics.shipped("two-groups");
    List<String> members = two.services().get(1).group().members();
    FlowReconciler leader = reconciler(two, members.getFirst());
    leader.leaderChanged(1, 1);

    List<Redirect> sent = run(members.getFirst(), leader);

    assertThat(sent).extracting(Redirect::serviceIndex).containsOnly(1);
    assertThat(sent).extracting(Redirect::switchName).isEqualTo(members.subList(1, members.size()));
  }

  @Test
  void aFailedRedirectIsRepeatedAtEachCheckWhileTheSwitchLeads() {
    s2.leaderChanged(0, 2);
    Redirect toS1 = run("S2", s2).getFirst();

    s2.redirectFailed(toS1);
    assertThat(run("S2", s2)).isEmpty();
    nowNs = s2.dueNs();
    assertThat(run("S2", s2)).containsExactly(toS1);

    s2.redirectFailed(toS1);
    s2.leaderChanged(0, 3);
    assertThat(run("S2", s2)).isEmpty();
  }

  @Test
  void aLeaderThatIsDeposedHalfWaySendsAndRepeatsNothingMore() {
    s2.leaderChanged(0, 2);
    synchronisation(s2);
    Redirect first = (Redirect) Objects.requireNonNull(s2.next(nowNs));

    s2.leaderChanged(0, 0);
    s2.redirectFailed(first);

    assertThat(run("S2", s2)).isEmpty();
    nowNs = s2.dueNs();
    assertThat(run("S2", s2)).isEmpty();
  }

  @Test
  void aDeposedLeadersLateRedirectIsUndoneAtTheFirstCheck() {
    s2.leaderChanged(0, 2);
    List<Redirect> late = run("S2", s2);
    List.of(s1, s2, s3).forEach(each -> each.leaderChanged(0, 3));
    run("S1", s1);
    run("S2", s2);
    land(run("S3", s3));

    land(late);
    assertThat(flows.values()).containsExactly(2, 3, 2);

    nowNs += CHECK_MIN_NS;
    run("S1", s1);
    run("S3", s3);
    assertThat(flows.values()).containsExactly(3, 3, 3);
  }

  @Test
  void twoLeadersAtOnceDoNotKeepOverwritingEachOther() {
    s1.leaderChanged(0, 1);
    s2.leaderChanged(0, 2);
    s3.leaderChanged(0, 2);
    List<Redirect> stale = run("S1", s1);
    run("S3", s3);
    land(run("S2", s2));
    land(stale);

    for (nowNs = CHECK_MIN_NS; nowNs < 4 * CHECK_MAX_NS; nowNs += CHECK_MIN_NS) {
      land(run("S2", s2));
      land(run("S3", s3));
      land(run("S1", s1));
      assertThat(flows.values()).containsExactly(1, 2, 2);
    }
  }

  @Test
  void checksBackOffUntilSomethingChanges() {
    List<Long> intervalsMs = new ArrayList<>();
    for (int check = 0; check < 6; check++) {
      synchronisation(s1);
      assertThat(s1.next(s1.dueNs() - 1)).isNull();
      intervalsMs.add((s1.dueNs() - nowNs) / MS);
      nowNs = s1.dueNs();
    }
    assertThat(intervalsMs).containsExactly(50L, 100L, 200L, 400L, 500L, 500L);

    nowNs -= MS;
    s1.tablesInDoubt();
    synchronisation(s1);
    assertThat(s1.dueNs()).isEqualTo(nowNs + CHECK_MIN_NS);
  }

  @Test
  void routesAndParticipantsCauseAnUpdateOnlyIfTheyDiffer() {
    Synchronise first = synchronisation(s2);
    s2.linksChanged(Set.of());
    s2.participantsChanged(first.participants());
    assertThat(s2.next(nowNs)).isNull();

    s2.linksChanged(Set.of("S2-S3"));
    assertThat(synchronisation(s2).routes().distance("S2", "S3"))
        .isGreaterThan(first.routes().distance("S2", "S3"));

    List<Participants> two = List.of(new Participants(List.of("S2", "S3"), List.of("S2")));
    s2.participantsChanged(two);
    assertThat(synchronisation(s2).participants()).isEqualTo(two);
    s2.leaderChanged(0, 2);
    assertThat(run("S2", s2)).containsExactly(new Redirect("S3", 0, 2, two.getFirst()));
  }
}
