package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.only;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.message.SnapshotName;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Node 3 has missed everything, and gets a snapshot in several pieces. */
final class SnapshotTransferTest {

  private static Setup three() {
    return Setup.of(3).windowSlots(4).messageBytesMax(256).machine(true);
  }

  /** Node 2, which has delivered so many slots and holds only the last four. */
  private static Solo donor(int slots) {
    Solo donor = new Solo(three(), 2);
    LongStream.rangeClosed(1, slots).forEach(each -> donor.learns(put(each)));
    return donor;
  }

  private static List<Piece> snapshot(int slots) {
    List<Piece> pieces = only(Piece.class, donor(slots).hears(3, new Repair(0, 1)));
    assertThat(pieces).hasSizeGreaterThan(1);
    return pieces;
  }

  private final Solo node = new Solo(three(), 3);

  @Test
  void aSnapshotWithADamagedValueIsNotInstalled() {
    List<Piece> pieces = snapshot(20);
    byte[] last = pieces.getLast().bytes();
    last[last.length - 1] ^= 1;

    pieces.forEach(each -> node.hears(2, each));
    assertThat(node.replica().nextSlot()).isZero();

    snapshot(20).forEach(each -> node.hears(2, each));
    assertThat(node.replica().stateDigest()).isEqualTo(donor(20).replica().stateDigest());
  }

  @Test
  void piecesOfAnotherMembersSnapshotAreNotMixedIn() {
    List<Piece> pieces = snapshot(20);
    node.hears(2, pieces.getFirst());

    snapshot(21).forEach(each -> node.hears(1, each));
    pieces.stream().skip(1).forEach(each -> node.hears(2, each));

    assertThat(node.replica().nextSlot()).isEqualTo(20);
  }

  @Test
  void aDownloadFollowsItsSourceToANewerSnapshot() {
    node.hears(2, snapshot(20).getFirst());

    snapshot(21).forEach(each -> node.hears(2, each));

    assertThat(node.replica().nextSlot()).isEqualTo(21);
  }

  @Test
  void aSourceThatFallsSilentIsAskedAgainAndThenGivenUp() {
    node.hears(1, new Trust(FIRST_BALLOT, 20, 20, 0));
    node.hears(2, snapshot(20).getFirst());

    assertThat(node.waits(16)).hasAtLeastOneElementOfType(Fetch.class);
    assertThat(node.waits(100)).hasAtLeastOneElementOfType(Repair.class);
  }

  @Test
  void aSnapshotIsDroppedIfItsValuesArriveDuringTheInstallation() {
    Solo slow = new Solo(three().stepBytes(1), 3);
    snapshot(20).forEach(each -> slow.hears(2, each));

    LongStream.rangeClosed(1, 20).forEach(each -> slow.learns(put(each)));
    slow.waits(1_000);

    assertThat(slow.replica().nextSlot()).isEqualTo(20);
    assertThat(slow.replica().counters().snapshotsInstalled()).isZero();
  }

  @Test
  void whoeverAsksForASnapshotThatIsNotKeptIsOfferedOneThatIsAsRecent() {
    Solo donor = donor(20);
    donor.hears(3, new Repair(0, 1));
    donor.learns(put(21));

    List<Message> sent = donor.hears(3, new Fetch(new SnapshotName(21, 5_000, 1), 192));

    assertThat(only(Piece.class, sent)).isEqualTo(snapshot(21));
    assertThat(donor.hears(3, new Fetch(new SnapshotName(22, 5_000, 1), 192))).isEmpty();
  }

  @Test
  void aLateValueForADiscardedSlotIsIgnored() {
    Solo wide = new Solo(Setup.of(3).machine(true), 3);
    LongStream.rangeClosed(1, 20).forEach(each -> wide.learns(put(each)));
    wide.replica().trim();
    assertThat(wide.replica().chosen(0)).isNull();

    wide.hears(2, new Chosen(0, put(1)));

    assertThat(wide.replica().chosen(0)).isNull();
  }
}
