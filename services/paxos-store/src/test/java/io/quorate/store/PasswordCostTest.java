package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class PasswordCostTest {

  private final List<String> notes = new ArrayList<>();

  private StoreConfig withCost(StoreConfig member, int cost) {
    EtcdFlags flags = new EtcdFlags();
    flags.take(List.of("--bcrypt-cost=" + cost));
    return new EtcdMember(flags, notes::add, Duration.ZERO).withSettings(member);
  }

  @Test
  void theFlagSetsTheRoundsOfNewHashes() {
    StoreConfig config = withCost(StoreConfig.temporary(), 5);

    assertThat(config.passwords().hash("a", new Random(1)).asReadOnlyByteBuffer().getInt())
        .isEqualTo(6_250);
    assertThat(notes).isEmpty();
  }

  @Test
  @Tag("real")
  @Timeout(600)
  void membersWithDifferentCostsCheckAPasswordAlike(@TempDir Path folder) {
    try (LocalCluster store =
        new LocalCluster(folder, each -> withCost(each, 3 + each.node().orElseThrow().id()))) {
      Gateway first = Gateway.of(store.member(1));
      first.post("auth/user/add", "{'name':'root','password':'r'}");
      first.post("auth/user/grant", "{'user':'root','role':'root'}");
      assertThat(first.post("auth/enable", "")).startsWith("200");

      for (int id = 1; id <= 3; id++) {
        Gateway member = Gateway.of(store.member(id));
        assertThat(member.post("auth/authenticate", "{'name':'root','password':'r'}"))
            .startsWith("200");
        assertThat(member.post("auth/authenticate", "{'name':'root','password':'x'}"))
            .contains("authentication failed");
      }
    }
  }
}
