package io.quorate.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.GroupStatus;
import io.quorate.store.access.Access;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.Member;
import io.quorate.store.proto.StoreCommand;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LongCommandsTest {

  private final StoreMachine machine = new StoreMachine();

  private void publish(Member member) {
    machine.apply(
        StoreCommand.newBuilder()
            .setCaller(Access.LOCAL)
            .setPublishMember(member)
            .build()
            .toByteArray());
    machine.restore(machine.snapshot());
  }

  private Optional<Member> outdated(Integer... learners) {
    return LongCommands.outdated(
        new GroupStatus(1, 1, List.of(1), List.of(learners), 3, Optional.empty()),
        machine.cluster());
  }

  @Test
  void aMemberOfAnOlderVersionIsKnownUntilItIsUpgradedOrRemoved() {
    Member older = Member.newBuilder().setID(2).setName("b").build();
    publish(LongCommands.announcing(Member.newBuilder().setID(1).build()));
    publish(older);
    assertThat(outdated(2)).contains(older);
    assertThat(outdated()).isEmpty();

    publish(LongCommands.announcing(older));
    assertThat(outdated(2)).isEmpty();
    assertThat(machine.cluster().member(2).map(LongCommands::plain)).contains(older);
  }
}
