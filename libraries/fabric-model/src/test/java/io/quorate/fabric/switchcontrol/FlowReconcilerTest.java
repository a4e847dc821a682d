package io.quorate.fabric.switchcontrol;

import static io.quorate.fabric.switchcontrol.FlowReconciler.CHECK_MAX_NS;
import static io.quorate.fabric.switchcontrol.FlowReconciler.CHECK_MIN_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.switchcontrol.FlowUpdate.Check;
import io.quorate.fabric.switchcontrol.FlowUpdate.Redirect;
import io.quorate.fabric.switchcontrol.FlowUpdate.Release;
import io.quorate.paxos.Ballot;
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
        new FlowBook(fabric),
        switchName,
        fabric.services().stream().map(each -> Participants.initial(each.group())).toList());
  }

  /** By switch and node, the claims. */
  private final Map<String, Map<Integer, Ballot>> claims = new TreeMap<>();

  private Map<Integer, Ballot> claims(String switchName) {
    return claims.computeIfAbsent(switchName, _ -> new TreeMap<>());
  }

  /** Applies checks and releases, and returns the redirects, which are in flight. */
  private List<Redirect> run(String switchName, FlowReconciler reconciler) {
    List<Redirect> sent = new ArrayList<>();
    for (FlowUpdate next = reconciler.next(nowNs); next != null; next = reconciler.next(nowNs)) {
      switch (next) {
        case Check own ->
            flows.put(
                switchName, own.wanted(_ -> claims(switchName).values()).leaders().getFirst());
        case Redirect redirect -> sent.add(redirect);
        case Release release -> claims(release.switchName()).remove(release.node());
      }
    }
    return sent;
  }

  private void land(List<Redirect> redirects) {
    for (Redirect each : redirects) {
      claims(each.switchName()).put(each.leader(), each.ballot());
      if (each.prevails(claims(each.switchName()).values())) {
        flows.put(each.switchName(), each.leader());
      }
    }
  }

  private Check check(FlowReconciler reconciler) {
    return (Check) Objects.requireNonNull(reconciler.next(nowNs));
  }

  @Test
  void aFollowerChangesOnlyItsOwnSwitch() {
    s2.leaderChanged(0, 1, 1);

    assertThat(run("S2", s2)).isEmpty();
    assertThat(flows).containsExactly(Map.entry("S2", 1));
  }

  @Test
  void aLeaderUpdatesItsOwnSwitchAndThenClaimsEveryMemberAtEachCheck() {
    s2.leaderChanged(0, 2, 2);

    assertThat(check(s2).wanted(_ -> List.of()).leaders()).containsExactly(2);
    assertThat(run("S2", s2)).extracting(Redirect::switchName).containsExactly("S1", "S3", "S2");
    nowNs = s2.dueNs();
    assertThat(run("S2", s2)).extracting(Redirect::switchName).containsExactly("S1", "S3", "S2");
  }

  @Test
  void aRedirectConcernsOnlyTheServiceThatIsLedAndItsEdges() {
    Fabric two = TestFabrics.shipped("two-groups");
    List<String> members = two.services().get(1).group().members();
    FlowReconciler leader = reconciler(two, members.getFirst());
    leader.leaderChanged(1, 1, 1);

    List<Redirect> sent = run(members.getFirst(), leader);

    assertThat(sent).extracting(Redirect::serviceIndex).containsOnly(1);
    assertThat(sent)
        .extracting(Redirect::switchName)
        .containsExactlyInAnyOrder("S3", "S4", "S5", "WAN0");
  }

  @Test
  void aMemberThatTrustsNobodyOrAFormerLeaderKeepsTheRedirect() {
    s1.leaderChanged(0, 0, 1);
    s3.leaderChanged(0, 1, 1);
    s2.leaderChanged(0, 2, 2);
    land(run("S2", s2));

    run("S1", s1);
    run("S3", s3);

    assertThat(flows.values()).containsExactly(2, 2, 2);
  }

  @Test
  void aLeaderThatIsDeposedHalfWayRedirectsNoMoreAndReleasesItsClaims() {
    s2.leaderChanged(0, 2, 2);
    check(s2);
    land(List.of((Redirect) Objects.requireNonNull(s2.next(nowNs))));
    assertThat(claims("S1")).containsOnlyKeys(2);

    s2.leaderChanged(0, 0, 2);

    assertThat(run("S2", s2)).isEmpty();
    assertThat(claims("S1")).isEmpty();
  }

  @Test
  void aNewProcessReleasesTheClaimsOfTheOneBeforeAndDoesNotFollowThem() {
    s2.leaderChanged(0, 2, 7);
    land(run("S2", s2));

    run("S2", reconciler(FABRIC, "S2"));

    assertThat(flows).containsEntry("S2", 0);
    assertThat(claims.values()).hasSize(3).allMatch(Map::isEmpty);
  }

  @Test
  void aLeaderThatDoesNotKnowOfItsSuccessorChangesNoSwitchNotEvenItsOwn() {
    s1.leaderChanged(0, 1, 1);
    land(run("S1", s1));
    s2.leaderChanged(0, 2, 2);
    land(run("S2", s2));

    for (nowNs = CHECK_MIN_NS; nowNs < 4 * CHECK_MAX_NS; nowNs += CHECK_MIN_NS) {
      land(run("S1", s1));
      assertThat(flows.values()).containsExactly(2, 2, 2);
      land(run("S2", s2));
    }
  }

  @Test
  void aMemberFollowsALeaderWhoseClaimHasYetToCome() {
    s1.leaderChanged(0, 1, 1);
    land(run("S1", s1));

    s3.leaderChanged(0, 2, 2);
    run("S3", s3);

    assertThat(flows).containsEntry("S3", 2);
  }

  @Test
  void checksBackOffUntilSomethingChanges() {
    List<Long> intervalsMs = new ArrayList<>();
    for (int check = 0; check < 6; check++) {
      run("S1", s1);
      assertThat(s1.next(s1.dueNs() - 1)).isNull();
      intervalsMs.add((s1.dueNs() - nowNs) / MS);
      nowNs = s1.dueNs();
    }
    assertThat(intervalsMs).containsExactly(50L, 100L, 200L, 400L, 500L, 500L);

    nowNs -= MS;
    s1.tablesInDoubt();
    check(s1);
    assertThat(s1.dueNs()).isEqualTo(nowNs + CHECK_MIN_NS);
  }

  @Test
  void aSettledLeaderChecksEveryTwoSecondsAndRenewsItsClaimsEverySecond() {
    s1.leaderChanged(0, 1, 1);
    for (; nowNs < 20_000 * MS; nowNs = s1.dueNs()) {
      run("S1", s1);
    }
    int checks = 0;
    for (int second = 0; second < 4; second++) {
      flows.clear();
      assertThat(run("S1", s1)).hasSize(3);
      checks += flows.size();
      assertThat(s1.dueNs() - nowNs).isEqualTo(1_000 * MS);
      nowNs = s1.dueNs();
    }
    assertThat(checks).isEqualTo(2);
  }

  @Test
  void routesAndParticipantsCauseAnUpdateOnlyIfTheyDiffer() {
    Check first = check(s2);
    run("S2", s2);
    s2.linksChanged(Set.of());
    s2.participantsChanged(first.participants());
    assertThat(s2.next(nowNs)).isNull();

    s2.linksChanged(Set.of("S2-S3"));
    assertThat(check(s2).routes().distance("S2", "S3"))
        .isGreaterThan(first.routes().distance("S2", "S3"));

    List<Participants> two = List.of(new Participants(List.of("S2", "S3"), List.of("S2")));
    s2.participantsChanged(two);
    assertThat(check(s2).participants()).isEqualTo(two);
    s2.leaderChanged(0, 2, 2);
    assertThat(run("S2", s2))
        .contains(new Redirect("S3", 0, new Ballot(2, 2), two.getFirst()))
        .hasSize(2);
  }
}
