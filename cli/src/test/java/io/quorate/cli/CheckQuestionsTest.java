package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code check} asks when a verdict depends on replies, fields, names or times. */
final class CheckQuestionsTest {
  @TempDir private Path temp = Path.of("");

  @Test
  void whatAnswersMeanIsAskedForAndSaid() throws IOException {
    Path lock =
        Files.writeString(
            temp.resolve("lock.edn"),
            """
            [0 :invoke :acquire nil]
            [0 :ok :acquire "a"]
            [1 :invoke :acquire nil]
            [1 :ok :acquire "b"]
            """);
    Invocation unsaid = Invocation.of("check", lock);
    assertThat(unsaid.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(unsaid.out())
        .contains(
            "line 2 means, acquire → \"a\"", "--answers acquire=ok or --answers acquire=no:a");

    assertThat(exitCode("check", lock, "--answers", "acquire=ok")).isEqualTo(ExitCode.VIOLATION);
    assertThat(exitCode("check", lock, "--answers", "acquire=ok:a,no:b")).isZero();
    Invocation wrong = Invocation.of("check", lock, "--answers", "acquire=held");
    assertThat(wrong.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(wrong.err()).contains("--answers acquire=held: 'held' is not a meaning; use ok,");
    assertThat(Invocation.of("check", lock, "--answers", "aquire=ok").err())
        .contains("has no aquire, which --answers names; it has acquire");
  }

  @Test
  void whatIsAQueueByOtherWordsIsNamed() throws IOException {
    Path queue =
        Files.writeString(
            temp.resolve("queue.edn"),
            """
            [0 :invoke :put 1] [0 :ok :put 1] [0 :invoke :put 2] [0 :ok :put 2]
            [1 :invoke :get nil] [1 :ok :get 1] [1 :invoke :get nil] [1 :ok :get 2]
            """);
    assertThat(Invocation.of("check", queue).out()).contains("it is linearizable as a queue");
    assertThat(Invocation.of("check", queue, "--model", "register").out())
        .doesNotContain("as a queue");
  }

  @Test
  void theFieldWithTheKeyIsAskedForAndSaid() throws IOException {
    String event = "{:process %d, :type :%s, :f :%s, :cell %s, :value %s}%n";
    StringBuilder events = new StringBuilder();
    for (String each : List.of("0 write :a 1", "1 write :b 2", "0 read :a 1")) {
      String[] words = each.split(" ", -1);
      int process = Integer.parseInt(words[0]);
      String asked = words[1].equals("read") ? "nil" : words[3];
      events.append(String.format(event, process, "invoke", words[1], words[2], asked));
      events.append(String.format(event, process, "ok", words[1], words[2], words[3]));
    }
    Path cells = Files.writeString(temp.resolve("cells.edn"), events);
    Invocation unsaid = Invocation.of("check", cells);
    assertThat(unsaid.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(unsaid.out()).contains("pass --field cell=key or --field cell=none");
    assertThat(exitCode("check", cells, "--field", "cell=key")).isZero();
    assertThat(exitCode("check", cells, "--field", "cell=none")).isEqualTo(ExitCode.VIOLATION);
    assertThat(Invocation.of("check", cells, "--field", "cel=key").err())
        .contains("has no field \"cel\", which --field names");
    assertThat(Invocation.of("check", cells, "--field", "cell=kye").err())
        .contains("--field cell=kye: 'kye' is not a field meaning");
  }

  @Test
  void namesOfLocksMayStandForKeys() throws IOException {
    String events =
        """
        [0 :invoke :acquire :red]
        [0 :ok :acquire nil]
        [1 :invoke :acquire :blue]
        [1 :ok :acquire nil]
        """;
    Path locks = Files.writeString(temp.resolve("locks.edn"), events);
    assertThat(Invocation.of("check", locks).out()).contains("if each argument is the name");
    Path lock = Files.writeString(temp.resolve("lock.edn"), events.replace("blue", "red"));
    assertThat(Invocation.of("check", lock).out()).doesNotContain("if each argument");
  }

  @Test
  void aVerdictThatHingesOnWhatAnAnswerMeansIsUnknownAndNamesIt() throws IOException {
    String events =
        """
        [0 :invoke :write 1] [0 :ok :write nil]
        [0 :invoke :write 2] [0 :ok :write "node-2"]
        [0 :invoke :read nil] [0 :ok :read 1]
        """;
    Path history = Files.writeString(temp.resolve("node.edn"), events);
    Invocation check = Invocation.of("check", history);
    assertThat(check.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check.out())
        .contains("line 2 means, write 2 → \"node-2\"", "--answers write=no:node-2");
    Files.writeString(history, events.replace(":ok :write \"node-2\"", ":fail :write 2"));
    assertThat(exitCode("check", history)).isZero();
  }

  @Test
  void whatClientsDidAtOneTimeMayOverlap() throws IOException {
    String byClient =
        """
        {:process 0, :type :invoke, :f :write, :value 1, :time 10}
        {:process 0, :type :ok, :f :write, :value 1, :time 10}
        {:process 0, :type :invoke, :f :write, :value 2, :time 20}
        {:process 0, :type :ok, :f :write, :value 2, :time 20}
        {:process 1, :type :invoke, :f :read, :value nil, :time 10}
        {:process 1, :type :ok, :f :read, :value nil, :time 10}
        """;
    Path history = Files.writeString(temp.resolve("times.edn"), byClient);
    assertThat(Invocation.of("check", history).err()).contains("linearizable in time order");
  }

  @Test
  void aVerdictThatHingesOnTimesIsRefused() throws IOException {
    String byClient =
        """
        {:process 0, :type :invoke, :f :write, :value 1, :time 10}
        {:process 0, :type :ok, :f :write, :value 1, :time 50}
        {:process 1, :type :invoke, :f :read, :value nil, :time 20}
        {:process 1, :type :ok, :f :read, :value nil, :time 30}
        """;
    Path history = Files.writeString(temp.resolve("times.edn"), byClient);

    Invocation check = Invocation.of("check", history);

    assertThat(check.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(check.err())
        .contains("event 2 is earlier than the one before it", "not-linearizable in file order");
    Files.writeString(history, byClient.replace("read, :value nil, :time 30", "read, :value 1"));
    assertThat(exitCode("check", history)).isZero();
    Files.writeString(history, byClient.replace("nil, :time 30", "1, :time 30"));
    assertThat(exitCode("check", history)).isZero();
  }

  @Test
  void aVerdictIsUnknownIfTheTimeOrderExceedsTheBudget() throws IOException {
    StringBuilder text = new StringBuilder();
    String event = "{:process %d :type :%s :f :%s :key 1 :value \"%s\" :time %d}\n";
    // Beside a cas, the search must try every set of the concurrent appends.
    text.append("{:process 30 :type :invoke :f :cas :key 1 :value [\"x\" \"y\"] :time 0}\n");
    for (int client = 0; client < 30; client++) {
      text.append(event.formatted(client, "invoke", "append", "v" + client, 1));
      text.append(event.formatted(client, "ok", "append", "v" + client, 2));
    }
    text.append(event.formatted(0, "invoke", "get", "", 3));
    text.append(event.formatted(0, "ok", "get", "v1v0", 4));
    Path history = Files.writeString(temp.resolve("by-client.edn"), text);

    Invocation check = Invocation.of("check", history, "--budget", "200ms");

    assertThat(check.exitCode()).as(check.out() + check.err()).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void aVerdictThatHingesOnNamesOfLocksIsRefused() throws IOException {
    String two =
        """
        [0 :invoke :acquire "a"] [0 :ok :acquire "a"]
        [0 :invoke :acquire "b"] [0 :ok :acquire "b"]
        """;
    Path history = Files.writeString(temp.resolve("locks.edn"), two);

    Invocation check = Invocation.of("check", history);

    assertThat(check.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(check.err()).contains("whether the arguments are names of locks", ":key");
    Files.writeString(history, two + "[1 :invoke :acquire \"a\"] [1 :ok :acquire \"a\"]");
    assertThat(exitCode("check", history)).isEqualTo(ExitCode.VIOLATION);
  }

  private static int exitCode(Object... args) {
    return Invocation.of(args).exitCode();
  }
}
