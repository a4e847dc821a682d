package io.quorate.paxos.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingTest {

  @ParameterizedTest
  @CsvSource({"1,1", "2,2", "3,4", "4,4", "5,8", "64,64", "65,128"})
  void itIsAsLongAsThePowerOfTwoThatHoldsTheSlots(int slots, int length) {
    Ring ring = new Votes(slots);
    ring.reach(999);
    assertThat(ring.end() - ring.floor()).isEqualTo(length);
  }

  @Test
  void aSlotThatWasNeverThereIsNotFound() {
    assertThat(new Votes(4).find(0)).isNegative();
  }

  @Test
  void slotsSideBySideHaveDifferentPlaces() {
    Ring ring = new Votes(4);
    long first = 4_294_967_294L; // The low half of the slot's number wraps among these.
    ring.reach(first);
    ring.reach(first + 2);

    assertThat(new int[] {ring.find(first), ring.find(first + 1), ring.find(first + 2)})
        .doesNotHaveDuplicates()
        .doesNotContain(-1);
  }

  @Test
  void aNewerSlotTakesThePlaceAndTheOlderIsForgotten() {
    Ring ring = new Votes(4);
    ring.reach(0);
    ring.reach(3);
    int place = ring.find(3);
    ring.reach(4);
    ring.reach(7);

    assertThat(ring.find(7)).isEqualTo(place);
    assertThat(ring.find(3)).isNegative();
    assertThat(ring.find(4)).isNotNegative();
    assertThat(ring.find(8)).isNegative();
  }

  @Test
  void discardedSlotsStayGoneAndTheRestSurvives() {
    Votes votes = new Votes(64);
    for (long slot = 0; slot < 100; slot++) {
      votes.put(slot, slot, Value.NOOP);
    }
    votes.discardBelow(97);
    votes.put(110, 110, Value.NOOP);

    assertThat(LongStream.of(96, 97, 99, 100, 110).map(votes::ballot))
        .containsExactly(Ballot.NONE, 97L, 99L, Ballot.NONE, 110L);
    assertThat(votes.heldFrom()).isEqualTo(97);
    assertThatThrownBy(() -> votes.reach(96)).hasMessageContaining("slot 96 is forgotten");
  }

  @Test
  void anOlderSlotNeverTakesThePlaceOfANewer() {
    Ring ring = new Votes(4);
    ring.reach(7);

    assertThat(ring.reach(4)).isNotEqualTo(ring.find(7));
    assertThatThrownBy(() -> ring.reach(3)).hasMessageContaining("slot 3 is forgotten");
  }

  @Test
  void noSlotIsBelowTheFirst() {
    assertThat(new Votes(4).find(-1)).isNegative();
    assertThatThrownBy(() -> new Votes(4).reach(-1)).hasMessageContaining("slot -1 is forgotten");
  }

  @Test
  void theLastSlotsThereCouldBeHavePlacesToo() {
    Ring ring = new Votes(2);
    ring.reach(Long.MAX_VALUE);
    ring.reach(Long.MAX_VALUE - 1);

    assertThat(ring.find(Long.MAX_VALUE)).isNotNegative();
    assertThat(ring.find(Long.MAX_VALUE - 1)).isNotNegative();
    assertThat(ring.find(Long.MAX_VALUE - 2)).isNegative();
  }
}
