package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.RefusedException.Reason;
import io.quorate.paxos.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the user's code throws, and wherever, the node's other groups go on. */
@ParameterizedClass
@MethodSource("throwables")
final class ThrowingMachinesTest {

  private final VirtualCluster cluster = new VirtualCluster();
  private final Throwable thrown;
  private final Group other;
  private String failingMethod = "";

  ThrowingMachinesTest(Throwable thrown) {
    this.thrown = thrown;
    cluster.founders = List.of(1);
    other = cluster.start(1);
  }

  static Stream<Throwable> throwables() {
    return Stream.of(new Exception("checked"), new StackOverflowError(), new Throwable("bare"));
  }

  @SuppressWarnings("unchecked") // Throws a checked exception undeclared, as Kotlin does.
  private <T extends Throwable> void enter(String method) throws T {
    if (method.equals(failingMethod)) {
      throw (T) thrown;
    }
  }

  private class Plain extends Journal {
    @Override
    public byte[] apply(byte[] command) {
      enter("apply");
      return super.apply(command);
    }

    @Override
    public byte[] query(byte[] question) {
      enter("query");
      return super.query(question);
    }

    @Override
    public byte[] snapshot() {
      enter("snapshot");
      return super.snapshot();
    }

    @Override
    public void restore(byte[] snapshot) {
      enter("restore");
      super.restore(snapshot);
    }
  }

  private final class Streamed extends Plain implements StreamingStateMachine {
    @Override
    public View freeze() {
      enter("freeze");
      byte[] frozen = snapshot();
      return new View() {
        @Override
        public void writeTo(OutputStream out) throws IOException {
          enter("writeTo");
          out.write(frozen);
        }

        @Override
        public void release() {
          enter("release");
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      restore(in.readAllBytes());
    }
  }

  private CompletableFuture<Group> join(StateMachine machine) {
    return cluster.node(1).joinAsync("failing", machine, cluster.founders);
  }

  private Group failingIn(String method, StateMachine machine) {
    Group group = cluster.get(join(machine));
    cluster.get(group.propose(bytes("a")));
    failingMethod = method;
    return group;
  }

  @AfterEach
  void theOtherGroupAnswers() {
    assertThat(cluster.propose(1, "x")).isEqualTo("1");
  }

  @Test
  void applyStopsItsMember() {
    Group group = failingIn("apply", new Plain());

    cluster.failure(UnknownOutcomeException.class, group.propose(bytes("b")));
    assertThat(group.status().problem()).contains("stopped by " + thrown);
  }

  @Test
  void aQueryFailsOnlyItself() {
    Group group = failingIn("query", new Plain());

    assertThat(cluster.refusal(Reason.FAILED, group.read(bytes(""))).getCause()).isSameAs(thrown);
    assertThat(text(cluster.get(group.propose(bytes("b"))))).isEqualTo("2");
  }

  @Test
  void aQueryFailsOnlyItselfEvenIfItsExceptionCannotBePrinted() {
    Journal machine =
        new Plain() {
          @Override
          public byte[] query(byte[] question) {
            throw new IllegalStateException() {
              @Override
              public String getMessage() {
                enter("getMessage");
                return "";
              }
            };
          }
        };
    Group group = failingIn("getMessage", machine);
    CompletableFuture<byte[]> read = group.read(bytes(""));
    cluster.runUntil(read::isDone);

    assertThat(read).isCompletedExceptionally();
    assertThat(text(cluster.get(group.propose(bytes("b"))))).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "freeze", "writeTo", "release"})
  void aSnapshotIsReportedAndCanBeRepeated(String method) {
    Group group = failingIn(method, method.equals("snapshot") ? new Plain() : new Streamed());

    assertThat(cluster.refusal(Reason.FAILED, group.snapshot()).getCause()).isSameAs(thrown);
    cluster.runUntil(() -> group.status().problem().isPresent());
    failingMethod = "";
    cluster.get(group.snapshot());
    cluster.runUntil(() -> group.status().problem().isEmpty());
  }

  @Test
  void restoreFailsTheJoin() {
    cluster.get(failingIn("restore", new Plain()).snapshot());
    cluster.crash(1);
    cluster.start(1);

    assertThat(cluster.failure(IllegalStateException.class, join(new Streamed())))
        .hasMessageContaining("its snapshot cannot be loaded: " + thrown);
  }

  @Test
  void listenersAndDependentsHarmNobody() {
    failingMethod = "callback";
    List<GroupStatus> seen = new ArrayList<>();
    other.onChange(_ -> enter("callback"));
    other.onChange(seen::add);
    CompletableFuture<Void> dependent = other.read(bytes("")).thenRun(() -> enter("callback"));

    cluster.runUntil(() -> dependent.isDone() && seen.stream().anyMatch(GroupStatus::isLeader));
    assertThat(dependent.exceptionNow()).isSameAs(thrown);
  }
}
