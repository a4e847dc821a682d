package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.WireMember.Sent;
import io.quorate.paxos.Timing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replicas of the release and replicas with lean votes form one group. In every mixture all three
 * execute a command before the next tick, so none has to wait for a repair.
 */
@Tag("long")
@Tag("real")
final class MixedReplicasTest {

  private static final int ALL_VOTES = 8;

  private static URLClassLoader release;

  private final WireMember[] members = new WireMember[3];
  private final int[] starts = new int[3];
  private final List<ByteArrayOutputStream> logs =
      Stream.generate(ByteArrayOutputStream::new).limit(3).toList();
  private boolean isDurable;
  private long sequence;

  @BeforeAll
  static void buildRelease(@TempDir Path folder) throws IOException, InterruptedException {
    URL core = Release.buildCore("e45452b7", folder).toUri().toURL();
    URL tests = WireReplica.class.getProtectionDomain().getCodeSource().getLocation();
    release =
        new URLClassLoader(new URL[] {core, tests}, ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith(WireMember.class.getName())
                ? Class.forName(name)
                : super.findClass(name);
          }
        };
  }

  @AfterAll
  static void closeRelease() throws IOException {
    if (release != null) {
      release.close();
    }
  }

  /** The first leader is member 1, so the two orders have leaders of both builds. */
  @ParameterizedTest
  @CsvSource({"false, 4, 1, 2, 3", "false, 4, 3, 2, 1", "true, 6, 1, 2, 3", "true, 6, 3, 2, 1"})
  void votesAreLeanOnlyWhileNoMemberRunsTheRelease(
      boolean durable, int leanVotes, int first, int second, int last)
      throws ReflectiveOperationException {
    isDurable = durable;
    for (int node = 1; node <= 3; node++) {
      startRelease(node);
    }
    assertThat(messagesOfACommit()).isEqualTo(ALL_VOTES);

    for (int node : List.of(first, second)) {
      startToday(node);
      assertThat(messagesOfACommit()).isEqualTo(ALL_VOTES);
    }
    startToday(last);
    assertThat(messagesOfACommit()).isEqualTo(leanVotes);

    startRelease(members[0].isLeader() ? 2 : 1);
    assertThat(messagesOfACommit()).isEqualTo(ALL_VOTES);
  }

  private void startToday(int node) {
    members[node - 1] =
        new WireReplica(node, ++starts[node - 1], isDurable, true, logs.get(node - 1));
  }

  private void startRelease(int node) throws ReflectiveOperationException {
    members[node - 1] =
        (WireMember)
            release
                .loadClass(WireReplica.class.getName())
                .getConstructors()[0]
                .newInstance(node, ++starts[node - 1], isDurable, false, logs.get(node - 1));
  }

  /** Lets the group settle, and orders one command. */
  private int messagesOfACommit() {
    for (int tick = 0; tick < 5 * Timing.DEFAULT.electionTicksMax(); tick++) {
      Arrays.stream(members).forEach(WireMember::tick);
      exchange();
    }
    WireMember leader = Arrays.stream(members).filter(WireMember::isLeader).findAny().orElseThrow();
    long slot = leader.nextSlot();

    leader.propose(++sequence);
    int messages = exchange();

    assertThat(members).extracting(WireMember::nextSlot).containsOnly(slot + 1);
    assertThat(members).extracting(WireMember::stateDigest).containsOnly(leader.stateDigest());
    return messages;
  }

  /** Delivers messages until none is left, and returns their number. */
  private int exchange() {
    ArrayDeque<Sent> inFlight = new ArrayDeque<>();
    Arrays.stream(members).forEach(member -> inFlight.addAll(member.takeSent()));
    int count = 0;
    for (; !inFlight.isEmpty(); count++) {
      Sent frame = inFlight.remove();
      WireMember receiver = members[frame.to() - 1];
      receiver.receive(frame);
      inFlight.addAll(receiver.takeSent());
    }
    return count;
  }
}
