package io.quorate.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GatheringTest {

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6, 7, 9})
  void theMembersThatASecondRestoreLeavesBehindCannotServeBesideIt(int members) {
    int needed = Gathering.votersNeeded(members);
    int leftBehind = members - needed;

    assertThat(needed).isBetween(members / 2 + 1, members);
    boolean haveGathered = leftBehind + 1 >= needed;
    boolean haveQuorum = 2 * leftBehind > leftBehind + 1;
    assertThat(haveGathered && haveQuorum).isFalse();
  }
}
