package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Refusals and hints. Operations are {@code f input > output}, or {@code f input ? value} if
 * crashed.
 */
final class CheckAmbiguityTest {
  @TempDir private Path temp = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | --answers cas=ok    | write [4 4]; cas [4 [4 5]] > [4 6]; read [4 nil] > [4 5]
          2 | --answers txn=ok    | txn [[:w 1 1]]; txn [[:r 1 nil] [:w 2 1]] > nil
          2 | --answers txn=ok    | txn [[:w 1 1]]; txn [[:r 1 nil] [:w 2 1]] > :ok
          1 | --overdraft | read nil > {0 2, 1 2}; transfer [0 1 4]; read nil > {0 -2, 1 6}
          1 | --model set-full    | add 4; read nil > #{}; read nil > #{4}
          """)
  void theNamedOptionMakesItValid(int exitCode, String option, String operations)
      throws IOException {
    Invocation check = check(operations);
    assertThat(check.out() + check.err()).contains(option);
    assertThat(check.exitCode()).isEqualTo(exitCode);
    Invocation again = check(operations, option.split(" ", -1));
    assertThat(again.exitCode()).as(again.out() + again.err()).isZero();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          2 | on line 1         | add 4 ? 5; read nil > #{5}
          2 | on line 1         | cas {:from 4 :to 5} ? {:from 4 :to 6}
          2 | on line 1         | transfer [0 1 4] ? [0 1 5]
          2 | another key       | put [:p 1]; put [:q 1]; delete :p > :q; get :q > 1
          2 | other keys        | write {:p 1 :q 1}; read [:p :q] > {:r nil}
          1 | with [key nil]    | write [:p 1]; write [:q 2]; read nil > [:p 1]
          3 | --initial '""'    | get [1 nil] > [1 ""]; append [1 "x"]; get [1 nil] > [1 "x"]
          3 | --initial '""'    | put [1 "x"]; delete 1; get [1 nil] > [1 ""]
          1 | "" or nil         | get [1 nil] > [1 ""]; put [1 "x"]; get [1 nil] > [1 ""]
          3 | --initial 0       | cas [0 1]; write 0; read nil > 0
          3 | --initial 5       | read nil > 5; write 5
          3 | {1 7, 2 8}        | get [1 nil] > [1 7]; put [3 8]; get [2 nil] > [2 8]; get [3 nil] > [3 8]
          3 | --initial 9       | read nil > 9; add 1; read nil > 10
          3 | --initial 9       | txn [[:read :x nil]] > [[:read :x 9]]; txn [[:write :x 1]]
          1 | not linearizable  | write 1; read nil > 666
          1 | not linearizable  | add 5; read nil > 0; add 1
          1 | not linearizable  | append [1 "x"]; get [1 nil] > [1 "xx"]
          3 | choose one with   | enqueue 1; dequeue nil > 1
          2 | "reconnect" on line 3 | write 5; reconnect nil; read nil > 5
          2 | "reconnect" on line 3 | txn [[:append 1 1]]; reconnect nil
          2 | "scan" on line 1  | scan nil; push 1; pop nil > 1
          1 | --initial '"no"'  | append [1 "o"]; append [1 "n"]; get [1 nil] > [1 "noon"]
          1 | {1 "p", 2 "q"}    | append [1 "x"]; get [1 nil] > [1 "px"]; get [2 nil] > [2 "q"]
          1 | pn-counter        | add 4; read nil > 0; read nil > 4
          1 | --reading knossos  | add 4; read nil > 4; read nil > nil
          1 | an element twice  | add 4; read nil > [4 4]
          0 | of long-fork      | write [[:w 1 1]]; read [[:r 1] [:r 2]] > [[:r 1 1] [:r 2 nil]]
          0 | rw-register       | write [7 [[:w 1 1]]]; read [7 [[:r 1]]] > [7 [[:r 1 1]]]
          2 | --answers txn=ok  | txn [[:w 1 1]]; txn [[:r 1] [:w 2 1]] > nil
          1 | missing-balance   | transfer [0 1 4]; read nil > {0 nil, 1 nil}
          3 | --total 5         | read nil > {0 nil, 1 nil}; transfer [0 1 4]; read nil > {0 1, 1 4}
          0 | linearizable      | add 4 ? 0; add 5 ? :timeout; read nil > 9
          0 | linearizable      | put [:p :q]; put [:q :p]; delete :p > :q; get :q > :p
          0 | linearizable      | write 4 > {:ok false :error :timeout}; read nil > 4
          1 | not linearizable  | write 4 > {:ok false :error :conflict}; read nil > 4
          2 | ok and the error  | write 4; write 5 > 5 :error :timeout; read nil > 4
          0 | linearizable      | read nil > 0 :error :not-found; write 4
          2 | has no key        | write 4 :key :p; read nil > nil
          2 | has no key        | write 4; read nil :key :p > 4
          2 | has no key        | push 4 :key :p; drain nil > [4]
          0 | 2 independent     | write 4 :key 1; write 5; read nil > 5
          0 | multi-register    | write [[:write 0 4]]; read [[:read 0 nil]] > [[:read 0 4]]
          1 | multi-register    | write [7 [[:write 0 4]]]; read [7 [[:read 0 nil]]]
          0 | rw-register       | write [[:w 0 4]]; read nil ? nil; read nil > [[:r 0 4]]
          1 | G1c               | txn [[:r 2 nil]]; txn [[:r 1 0] [:w 1 0]]
          1 | --initial         | txn [[:r 2 nil]]; txn [[:r 1 0]]; txn [[:w 1 0]]
          1 | not linearizable  | write "Right away"; write "away"; read nil > "Right away"
          3 | --answers cas=    | write [0 5]; cas [0 [5 6]] > [0 1]; cas [0 [5 7]] > [0 0]; read [0 nil] > [0 6]
          0 | an order explains | txn [[:w 1 1]] > nil; txn [[:r 1 1]]
          3 | --field cell=key  | write 4 :time 1 :cell "p"; read nil :time 2 :cell "q"; read 4 :time 3 :cell "p"
          2 | is earlier than   | write 4 :time 1 :cell "p"; write 4 :time 9 :cell "q"; read 4 :time 5 :cell "q"; read 4 :time 6 :cell "p"
          """)
  void theOutputGivesTheReason(int exitCode, String reason, String operations) throws IOException {
    Invocation check = check(operations);
    assertThat(check.out() + check.err()).contains(reason);
    assertThat(check.exitCode()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --overdraft    | read nil > {0 2, 1 2}; transfer [0 1 4]; read nil > {0 -2, 1 7}
          set-full       | add 4; read nil > #{4}; read nil > #{}
          jepsen-counter | add 4; read nil > 4; read nil > 0
          [key nil]      | write [:p 1]; write [:p 2]; read nil > [:p 1]
          """)
  void aHintThatWouldNotHelpIsOmitted(String hint, String operations) throws IOException {
    Invocation check = check(operations);
    assertThat(check.exitCode()).as(check.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(check.out()).doesNotContain(hint);
  }

  private Invocation check(String operations, String... options) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String operation : operations.split("; ", -1)) {
      String[] call = operation.split(" ", 2);
      List<String> values = List.of(call[1].split(" [>?] ", -1));
      String start = "{:process " + lines.size() / 2 + " :f :" + call[0] + " :type :";
      lines.add(start + "invoke :value " + values.getFirst() + "}");
      lines.add(
          start + (operation.contains("?") ? "info" : "ok") + " :value " + values.getLast() + "}");
    }
    List<Object> words =
        new ArrayList<>(List.of("check", Files.write(temp.resolve("h.edn"), lines)));
    words.addAll(List.of(options));
    return Invocation.of(words.toArray());
  }
}
