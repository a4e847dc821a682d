package io.quorate.hosts.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.log.View;
import io.quorate.paxos.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the member S1 proposes. */
final class ViewChangesTest {

  private Bench member = new Bench("S1", "majority", false);
  private ViewChanges changes = new ViewChanges(member.site, member.packets);

  private void runs(int patiences) {
    for (int turn = 0; turn < 20 * patiences; turn++) {
      var _ = changes.pump();
      member.waits(0.05);
    }
  }

  /** Orders the member's proposals, and returns the view after them. */
  private View ordered() {
    member.proposed.forEach(member::append);
    member.proposed.clear();
    return member.packets.views.latest();
  }

  private void groupLoses(int node) {
    Configuration group = member.site.fabric.group().initial();
    changes.configure(group.removing(node));
  }

  @Test
  void theViewFollowsTheGroup() {
    member.logs("put");
    runs(5);
    assertThat(member.proposed).isEmpty();

    groupLoses(3);
    runs(1);
    assertThat(member.site.sizeOf(ordered())).isEqualTo(2);

    runs(5);
    assertThat(member.proposed).isEmpty();
    assertThat(member.events)
        .extracting(HostEvent::text)
        .containsExactly("view after request 1: the voters are h1, h2");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, View.SEAL})
  void aStoredLogThatEndsInASealOrWithOneHostGoesOnWithAllHosts(int host) {
    member.logs("put");
    member.logsView(View.SEAL, 0);
    member.logsView(host, 0);
    changes = new ViewChanges(member.site, member.packets);
    runs(1);

    assertThat(ordered()).matches(View::isLikeFirst);
  }

  @Test
  void aProposalIsRepeatedEverMoreRarelyWhileTheLogStandsStill() {
    groupLoses(3);
    runs(100);
    assertThat(member.proposed).hasSizeBetween(5, 12);

    member.proposed.clear();
    member.logs("put");
    var _ = changes.pump();
    assertThat(member.proposed).hasSize(1);
  }

  @Test
  void aMemberThatHasLeftTheGroupProposesNothing() {
    groupLoses(1);
    runs(5);

    assertThat(member.proposed).isEmpty();
  }

  @Test
  void aFabricThatNamesTheNumberOfAgreeingHostsHasNoViews() {
    member = new Bench("S1", "2", false);
    changes = new ViewChanges(member.site, member.packets);
    groupLoses(3);
    runs(5);

    assertThat(member.proposed).isEmpty();
  }
}
