package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules for a protocol's features, shown on one that is right only without faults. */
class FeaturesTest {
  @TempDir Path runs;

  /** Member 1 decides at once, and sends the others a snapshot after each slot. */
  private static class Primary implements OrderingProtocol {
    private final Set<Feature> features;
    ProtocolNode node;

    Primary(Feature... features) {
      this.features = Set.of(features);
    }

    @Override
    public Set<Feature> features() {
      return features;
    }

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
    }

    @Override
    public void receive(int from, byte[] frame) {
      if (from == ProtocolNode.CLIENT) {
        node.decided(node.nextSlot(), frame);
        publish();
      } else {
        node.restore(frame);
      }
    }

    void publish() {
      for (int peer = 2; peer <= node.members(); peer++) {
        node.send(peer, node.snapshot());
      }
    }

    @Override
    public void read(long read) {
      if (node.id() == 1) {
        node.answer(read);
      }
    }

    @Override
    public void change(Set<Integer> voters) {
      if (node.id() == 1) {
        node.decidedVoters(node.nextSlot(), voters);
        publish();
      }
    }
  }

  /** Makes one call as it starts, and catches what that throws. */
  private static OrderingProtocol calling(Consumer<ProtocolNode> call, Feature... features) {
    return new Primary(features) {
      @Override
      public void start(ProtocolNode started, List<byte[]> saved) {
        super.start(started, saved);
        try {
          call.accept(started);
        } catch (RuntimeException swallowed) {
          // As libraries do with what their callbacks throw.
        }
      }
    };
  }

  private Trial trial(Supplier<OrderingProtocol> members) throws IOException {
    return trial(members, "{at: 5ms, reconfigure: {add: [S4], remove: [S2]}}");
  }

  private Trial trial(Supplier<OrderingProtocol> members, String... faults) throws IOException {
    Path file = runs.resolve("faults.yaml");
    Files.writeString(file, "faults: " + Arrays.toString(faults));
    return Trial.protocol(members)
        .on("wan-three-standby")
        .requests(List.of("one", "two", "three"))
        .faults(file)
        .longestRun(Duration.ofMillis(60))
        .runs(1)
        .shrinking(Duration.ZERO)
        .keptIn(runs);
  }

  @Test
  void hostsGetTheSlotsThatTheirMemberTookFromSnapshots() throws IOException {
    assertThat(trial(() -> new Primary(Feature.values())).check().answered()).isEqualTo(3);
  }

  @Test
  void changesThatAProtocolIsNotToldOfAreRefused() throws IOException {
    Trial trial =
        trial(
            () ->
                new Primary(Feature.values()) {
                  @Override
                  public void change(Set<Integer> voters) {
                    assertThat(voters).containsExactly(1, 3);
                    super.change(voters);
                  }
                },
            "{at: 5ms, reconfigure: {remove: [S2]}}",
            "{at: 10ms, reconfigure: {add: [S2]}}",
            "{at: 15ms, reconfigure: {remove: [S3]}}",
            "{at: 20ms, reconfigure: {learn: [S4]}}");

    assertThat(trial.check().answered()).isEqualTo(3);
  }

  @Test
  void aCallOfAFeatureThatIsNotNamedFailsEvenIfItIsCaught() throws IOException {
    assertThatThrownBy(trial(() -> calling(ProtocolNode::snapshot, Feature.CHANGES))::check)
        .hasMessageContaining("features() does not name SNAPSHOTS");
  }

  @Test
  void aSnapshotWithOneWrongBitIsNotWhole() throws IOException {
    Consumer<ProtocolNode> damage =
        node -> {
          byte[] snapshot = node.snapshot();
          snapshot[snapshot.length - 1] ^= 1;
          node.restore(snapshot);
        };

    assertThatThrownBy(trial(() -> calling(damage, Feature.values()))::check)
        .hasMessageContaining("snapshots are whole: node 1 restored");
  }

  @Test
  void votersThatNobodyWantedAreInvalid() throws IOException {
    Trial trial = trial(() -> calling(n -> n.decidedVoters(0, Set.of(1, 5)), Feature.values()));

    assertThatThrownBy(trial::check).hasMessageContaining("to [1, 5], which nobody asked for");
  }

  @Test
  void aMessageHasAtMostOneMebibyte() throws IOException {
    Trial trial = trial(() -> calling(n -> n.send(2, new byte[(1 << 20) + 1]), Feature.values()));

    assertThatThrownBy(trial::check).hasMessageContaining("at most 1,048,576");
  }

  @Tag("slow")
  @Test
  void someReadMustBeAnsweredAfterHealing() throws IOException {
    Trial trial =
        trial(() ->
            new Primary(Feature.values()) {
              @Override
              public void read(long read) {}
            });

    assertThatThrownBy(trial::check).hasMessageContaining("after healing: any read");
  }

  @Tag("slow")
  @Test
  void theWantedVotersMustBeDecidedAfterHealing() throws IOException {
    Trial trial =
        trial(() ->
            new Primary(Feature.values()) {
              @Override
              public void change(Set<Integer> voters) {}
            });

    assertThatThrownBy(trial::check).hasMessageContaining("reconfigure to the voters S1 S3 S4");
  }
}
