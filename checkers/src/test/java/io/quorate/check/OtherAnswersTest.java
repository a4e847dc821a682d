package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.model.Models;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Systems answer in ways of their own, and get the verdict that they deserve, or none. */
class OtherAnswersTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  /**
   * The verdict on a history that reads so: {@code append 7 → 1; read nil → [7]}. Each operation
   * ends before the next one begins.
   */
  private static String verdict(String operations) {
    History history = read(operations);
    String name = Recognition.of(history).getFirst();
    Workload workload = Workload.named(name);
    if (workload != null) {
      return word(Transactions.check(history, workload, AMPLE).ruling());
    }
    return switch (Checker.check(history, Models.named(name), AMPLE)) {
      case Verdict.Valid _ -> "good";
      case Verdict.Invalid _ -> "violation";
      case Verdict.Unknown _ -> "unknown";
    };
  }

  private static String word(Ruling ruling) {
    return switch (ruling) {
      case VALID -> "good";
      case INVALID -> "violation";
      case UNKNOWN -> "unknown";
    };
  }

  private static History read(String operations) {
    StringBuilder events = new StringBuilder();
    for (String operation : operations.split("; *", -1)) {
      String[] words = operation.split(" ", 2);
      String[] values = words[1].split(" → ", 2);
      events.append(String.format("[0 :invoke :%s %s]%n", words[0], values[0]));
      events.append(String.format("[0 :ok :%s %s]%n", words[0], values[1]));
    }
    return HistoryReader.read("others", new StringReader(events.toString()), Keying.DETECT);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          write 1 → "None"; read nil → 1                                  | good
          write 1 → nil; write 2 → "node-2"; read nil → 1                 | unknown
          write 1 → "node-1"; write 2 → "node-2"; read nil → 2            | good
          acquire nil → "locked"; release nil → nil                       | good
          write 1 → nil; write 2 → "error: timeout"; read nil → 1         | good
          write 1 → nil; write 2 → "error: timeout"; read nil → 2         | good
          write 1 → "err=<nil>"; read nil → 1                             | good
          write 1 → "no error"; read nil → nil                            | violation
          write 1 → {"result" "updated", "forced_refresh" false}; read nil → 1 | good
          write 1 → {"acknowledged" true, "modifiedCount" 1}; read nil → 1 | good
          write 1 → nil; cas [3 2] → {"acknowledged" true, "modifiedCount" 0}; read nil → 1 | unknown
          enqueue "a" → 0; dequeue nil → "a"                              | good
          enqueue "a" → 0; dequeue nil → nil                              | unknown
          push 5 → 0; pop nil → 5                                         | good
          push 5 → 1; push 6 → 2; pop nil → 6                             | good
          add 5 → 2; add 7 → 3; read nil → 12                             | unknown
          add 5 → 1; add 5 → 1; add 6 → 2; read nil → [5 6]               | good
          write 1 → nil; cas [1 2] → 0; read nil → 2                      | unknown
          write 1 → nil; cas [1 2] → 2; read nil → 1                      | unknown
          put ["x" 1] → nil; delete "x" → 1; put ["x" 1] → nil; delete "x" → 0 | unknown
          put ["x" 1] → nil; delete "x" → "not found"                     | unknown
          add 1 → nil; add 2 → "BUSY"; read nil → [1]                     | good
          write 1 → nil; cas [3 2] → "mismatch"; read nil → 1             | good
          write 1 → nil; cas [1 2] → "mismatch"; read nil → 1             | violation
          acquire nil → "OK"; acquire nil → "already held"; release nil → "OK" | good
          push 5 → nil; pop nil → 5; pop nil → "None"                     | good
          push 5 → nil; pop nil → 5; pop nil → "queue is empty"           | good
          push 5 → nil; pop nil → 5; pop nil → :exhausted                 | unknown
          push 5 → nil; pop nil → :exhausted                              | unknown
          push "a" → nil; pop nil → "b"                                   | violation
          push [] → nil; pop nil → []                                     | good
          append ["x" 1] → nil; append ["x" 2] → nil; get ["x" nil] → ["x" "12"] | good
          add 1 → true; add 1 → false; remove 1 → true; remove 1 → true   | unknown
          add 1 → true; add 1 → false; remove 1 → true; remove 1 → false  | good
          append "a" → "1692-0"; append "b" → "1692-1"; read nil → ["a" "b"] | good
          increment nil → 1; increment nil → 2; read nil → 2              | good
          write 1 → nil; cas {:from 1, :to 2} → true; read nil → 2        | good
          acquire nil → 1; acquire nil → 0; release nil → 1; acquire nil → 1; release nil → 1; acquire nil → 1; release nil → 1 | good
          append 7 → 1; append 8 → 2; read nil → [7 8]             | good
          append 7 → 1; append 8 → 2; read nil → [8 7]             | violation
          append 7 → 1; append 8 → 1; read nil → [7 8]             | unknown
          append 7 → 0; append 8 → 1; read nil → [7 8]             | good
          append 7 → 0; append 8 → 0; read nil → [7 8]             | unknown
          append 7 → 100; append 8 → 102; read nil → [7 8]         | good
          append 7 → 100; append 8 → 102; read nil → [8 7]         | violation
          acquire nil → "OK"; acquire nil → nil                           | good
          put ["x" 1] → nil; delete "x" → 0; get "x" → 1                  | unknown
          append 7 → nil; append 8 → 1; read nil → [7 8]           | good
          append [:a 1] → [:a 1]; append [:a 2] → [:a 2]; get [:a nil] → [:a [1 2]] | good
          append [:a 1] → [:a 1]; append [:a 2] → [:a 2]; get [:a nil] → [:a [2 1]] | violation
          put [:b 1] → nil; append [:a 2] → nil; get [:a nil] → [:a [2]]  | good
          acquire nil → true; release nil → false; acquire nil → false    | good
          acquire nil → true; acquire nil → "false"                       | good
          acquire nil → true; acquire nil → 0                             | good
          acquire nil → true; release nil → true; acquire nil → false     | violation
          enqueue 5 → false; dequeue nil → nil                            | good
          enqueue 5 → true; dequeue nil → nil                             | violation
          write 5 → true; write 6 → false; read nil → 5                   | unknown
          write 5 → true; write 6 → false; read nil → 6                   | unknown
          write true → true; write false → false; read nil → true         | violation
          write 5 → true; cas [6 7] → "false"; read nil → 5               | good
          write 5 → true; cas [6 7] → 0; read nil → 5                     | unknown
          add [1 1] → "OK"; add [1 2] → "OK"; add [1 3] → "OK"; read [1 nil] → [1 2 3] | good
          add [1 1] → "OK"; add [1 2] → "OK"; add [1 3] → "OK"; read [1 nil] → [1 3 4] | violation
          put ["x" 1] → "OK"; get "y" → nil                               | good
          put ["x" 1] → "OK"; get "x" → nil                               | violation
          put {"x" 1} → "OK"; get "x" → 1                                 | good
          acquire nil → "OK"; release nil → 0; acquire nil → "BUSY"       | good
          write ["x" 1] → "OK"; cas ["x" [1 2]] → true                    | good
          cas ["x" [nil 1]] → true; cas ["y" [nil 2]] → true              | good
          append ["a" 5] → 0; append ["b" 6] → 0                          | good
          append "a" → 1; append "a" → 2; read nil → ["a" "a"]            | good
          append 5 → 1; append 5 → nil; append 6 → 3; read nil → [5 5 6]  | good
          push ["a" 1] → true; pop "a" → 1; drain "a" → []                | good
          add 5 → true; add 3 → false; read nil → 5                       | good
          add 5 → true; add 3 → false; read nil → 8                       | violation
          add 7 → 1; add 7 → 1; read nil → [7]                            | unknown
          add 7 → 1; add 7 → 0; read nil → [7]                            | good
          write 3 → "OK"; cas [4 2] → {"succeeded" false}; read nil → 3   | good
          write 3 → "OK"; cas [4 2] → "NOT_FOUND"; read nil → 3           | good
          write 3 → "OK"; cas [4 2] → 3; read nil → 3                     | good
          write 3 → "OK"; cas [4 2] → "OK"; read nil → 3                  | violation
          push "m" → true; pop nil → "m"; pop nil → ""                    | good
          delete "x" → 0; put ["x" 1] → "OK"; get "x" → nil               | violation
          write 1 → nil; cas [2 3] → 0; write 2 → nil; read nil → 3       | violation
          acquire nil → 1; release nil → 0; acquire nil → 1               | unknown
          acquire nil → 0; release nil → 0; acquire nil → 0               | good
          write 1 → nil; write 2 → "BUSY"; write 3 → nil; read nil → 2    | violation
          put [0 5] → [0 5]; delete 0 → 0; get 0 → 5                      | violation
          write 1 → 1; write 2 → 2; cas [2 3] → 1; read nil → 2           | unknown
          write 1 → 1; write 2 → 2; cas [2 3] → 1; read nil → 3           | good
          read [[:r 1 nil] [:r 0 nil]] → [[:r 1 1] [:r 0 nil]]; write [[:w 1 1]] → [[:w 1 1]] | good
          push "m" → true; pop nil → ""                                   | violation
          append 7 → [7]; append 8 → [7 8]; read nil → [7 8]              | good
          append 7 → [7]; append 8 → [8]; read nil → [7 8]                | unknown
          append 7 → [0 7]; append 8 → [1 8]; read nil → [7 8]            | good
          append ["x" "a"] → "a"; append ["x" "b"] → "ab"; get "x" → "ab" | good
          append ["x" "a"] → "a"; append ["x" "b"] → "b"; append ["x" "c"] → "abc"; get "x" → "abc" | unknown
          append ["x" "aa"] → 2; append ["x" "b"] → 3; get "x" → "aab"    | good
          append ["x" "aa"] → 2; append ["x" "b"] → 3; append ["x" "c"] → 3; get "x" → "aabc" | unknown
          append ["x" "aa"] → 2; append ["x" "b"] → 1; get "x" → "aab"    | unknown
          txn [[:w :x 1]] → "OK"; txn [[:r :x nil]] → [[:r :x 1]]         | good
          txn [[:w :x 1]] → nil; txn [[:r :x nil]] → [[:r :x nil]]        | violation
          txn [[:append :x 1]] → nil; txn [[:r :x nil]] → "OK"; txn [[:r :x nil]] → [[:r :x []]] | violation
          txn [1 [[:w :x 1]]] → [1 [[:w :x 1]]]; txn [2 [[:r :x nil]]] → [2 [[:r :x nil]]] | good
          txn [1 [[:w :x 1]]] → [1 [[:w :x 1]]]; txn [1 [[:r :x nil]]] → [1 [[:r :x nil]]] | violation
          txn [[:w :x 1] [:w :y 1]] → [[:w :x 1] [:w :y 1]]; txn [[:r :x nil] [:r :y nil]] → [[:r :x 1] [:r :y 1]] | good
          add 7 → "OK"; contains 7 → 1; contains 8 → 0                    | good
          add 7 → "OK"; contains 7 → 0                                    | violation
          put ["x" 5] → "OK"; delete "x" → 1; delete "x" → 0              | good
          put ["x" 5] → "OK"; delete "x" → 1; delete "x" → 1              | unknown
          put ["x" 5] → "OK"; delete "x" → 1; put ["x" 6] → "OK"; delete "x" → 1 | good
          put ["x" 5] → "OK"; delete "x" → true; delete "x" → true        | good
          delete "x" → false; delete "x" → true                           | unknown
          put ["x" 5] → nil; put ["x" 6] → nil; delete "x" → 6; delete "x" → nil | good
          put ["x" 5] → nil; put ["x" 6] → nil; delete "x" → 5            | unknown
          put ["x" 5] → nil; delete "x" → 5; delete "x" → 5               | unknown
          put ["x" 5] → nil; delete "x" → 1043; delete "x" → 1044         | good
          add 5 → 5; add 3 → 8; read nil → 8                              | good
          add 5 → 5; add 3 → 3; add 4 → 7; add 1 → 8; read nil → 13                  | unknown
          add 5 → 0; add -3 → 5; add 4 → 2; read nil → 6                  | unknown
          add 5 → 0; add -3 → 5; add 4 → 6; read nil → 6                  | unknown
          add 5 → 5; add 2 → 7; add 0 → 5; read nil → 7                   | unknown
          add 5 → 1; add 3 → 1; read nil → 8                              | good
          add 5 → 1043; add 3 → 1044; read nil → 8                        | unknown
          add [:a 5] → [:a 5]; add [:a 2] → [:a 7]; add [:b 2] → [:b 2]; read [:a nil] → [:a 7] | good
          increment nil → 1; increment nil → 2; increment nil → 2; increment nil → 3; read nil → 4 | unknown
          increment nil → 1; increment nil → 2; increment nil → 2; increment nil → 3; read nil → 3 | violation
          increment nil → 0; increment nil → 1; increment nil → 1; increment nil → 3; read nil → 4 | unknown
          append "a" → 0; append "b" → 2; append "c" → 1; read nil → ["a" "b" "c"] | unknown
          append "a" → 1; append "b" → 3; append "c" → 2; read nil → ["a" "b" "c"] | unknown
          write 5 → 1; write 6 → 2; read nil → 6                          | good
          write 5 → 1; write 6 → 2; write 7 → 3; read nil → 6             | violation
          write ["x" 5] → ["x" 1]; write ["x" 6] → ["x" 2]; read ["x" nil] → ["x" 6] | good
          write 1 → 200; write 2 → 200; write 3 → 409; read nil → 2       | unknown
          write 1 → 200; write 2 → 200; write 3 → 409; read nil → 3       | unknown
          write 1 → 200; write 2 → 409; read nil → 1                      | unknown
          write 1 → 200; write 2 → 200; write 3 → 200; read nil → 2       | violation
          write 1 → {"rows" 1}; write 2 → {"rows" 0}; read nil → 1       | unknown
          write 1 → {"revision" 1}; write 2 → {"revision" 2}; read nil → 1 | violation
          write 1 → 7; write 7 → 8; write 8 → 9; read nil → 8             | good
          write 2 → 1; write 1 → 2; read nil → 1                          | unknown
          enqueue 5 → 1; enqueue 6 → 2; dequeue nil → 5                   | good
          write "a" → nil; write "b" → "a"; write "c" → "b"; read nil → "c" | good
          write "a" → nil; write "b" → "a"; write "c" → "a"; read nil → "c" | unknown
          acquire nil → "a"; acquire nil → "b"                            | unknown
          acquire nil → "a"; acquire nil → "a"                            | unknown
          acquire "a" → "a"; acquire "b" → "a"; release "a" → "a"         | unknown
          acquire nil → 7; acquire nil → 7                                | unknown
          acquire nil → "a"; release nil → "OK"; acquire nil → "b"; release nil → "OK" | unknown
          acquire nil → 7; release nil → nil; acquire nil → 8; release nil → nil; acquire nil → 9 | good
          """)
  void getsTheRightVerdict(String operations, String verdict) {
    assertThat(verdict(operations)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put [1 5] → nil; get [\"1\" nil] → [\"1\" nil]",
        "put [:a 5] → nil; get [\"a\" nil] → [\"a\" 5]",
        "txn [[:append 1 5]] → nil; txn [[:r \"1\" nil]] → [[:r \"1\" [5]]]",
        "add 7 → true; contains \"7\" → false",
        "add 7 → true; remove \"7\" → true",
        "add [:s 7] → nil; remove [:s \"7\"] → nil",
        "write [0 [nil 4]] → [0 [1 4]]",
        "write [0 [7 4]] → [0 [1 4]]",
        "write [nil 4] → [1 4]",
        "put [1 5] → nil; get \"1\" → 5",
        "put 1 → \"OK\"; get nil → {\"value\" 1, \"revision\" 2}",
        "put 1 → \"OK\"; get nil → [1 3]",
        "write [1 [1 2]] → \"OK\"; read [1 nil] → [1 2]",
        "set [\"x\" 1] → \"OK\"; set [\"y\" 2] → \"OK\"; get [\"x\" \"y\"] → [1 2]",
        "put {:x 1} → \"OK\"; get \"x\" → 1",
        "enqueue 5 → \"OK\"; dequeue nil → [5]",
        "write 3 → nil; read nil → #{3}",
        "write 2 → nil; read nil → [1 1 1]",
        "put {\"x\" 1} → \"OK\"; get \"x\" → {\"x\" 1}; delete \"x\" → \"OK\"",
        "append \"a\" → nil; append \"b\" → nil; get nil → {\"value\" \"ab\"}",
        "push 1 → true; pop nil → 1; pop nil → {\"value\" nil}",
        "add [1 1] → \"OK\"; add [1 2] → \"OK\"; read [1 nil] → [1 2]",
      })
  void isRefusedWhereItCannotBeTold(String operations) {
    assertThatExceptionOfType(MalformedHistory.class).isThrownBy(() -> read(operations));
  }

  @Test
  void transactionsThatOnlyReadMayBeOfListsOrOfRegisters() {
    assertThat(Recognition.of(read("txn [[:r :x nil]] → [[:r :x [1]]]")))
        .containsExactly("list-append", "rw-register");
    assertThat(Recognition.of(read("txn [[:r :x nil]] → [[:r :x 1]]")))
        .containsExactly("rw-register");
  }

  @Test
  void writesOfManyRegistersMayBeOfOneWithMapsInIt() {
    History history =
        read("write {:x 1, :y 1} → \"OK\"; write {:x 2} → \"OK\"; read nil → {:x 2, :y 1}");
    assertThat(Recognition.of(history)).containsExactly("register", "multi-register");
  }

  @Test
  void locksAreToldApartByTheirKeys() {
    String events =
        """
        {"process":0,"type":"invoke","f":"acquire","key":7}
        {"process":0,"type":"ok","f":"acquire","key":7}
        {"process":1,"type":"invoke","f":"acquire","key":"7"}
        """;
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> HistoryReader.read("locks", new StringReader(events), Keying.DETECT))
        .withMessage(
            "locks:3: acquire of key \"7\", which elsewhere is 7; use the same type for both");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "result":5                  | 2 | event with 5 beside its value, which is nil
          "output":5,"value":null     | 2 | put what was returned in the value field
          "Output":5                  | 2 | event with 5 beside its value
          """)
  void anAnswerUnderAnotherNameIsRefused(String answer, long line, String reason) {
    String events =
        """
        {"process":0,"type":"invoke","f":"read"}
        {"process":0,"type":"ok","f":"read",ANSWER}
        """
            .replace("ANSWER", answer);
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> HistoryReader.read("named", new StringReader(events), Keying.DETECT))
        .withMessageContaining("named:" + line + ": ")
        .withMessageContaining(reason);
  }

  @Test
  void aWordOfConsentBesideTheValueTellsNothing() {
    String events =
        """
        {"process":0,"type":"invoke","f":"write","Value":5}
        {"process":0,"type":"ok","f":"write","value":5,"result":"OK"}
        """;
    History history = HistoryReader.read("named", new StringReader(events), Keying.DETECT);
    assertThat(history.operation(0).call()).hasToString("write 5");
    String asked = events.replace("\"Value\"", "\"args\"");
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> HistoryReader.read("named", new StringReader(asked), Keying.DETECT))
        .withMessageContaining("put what was passed in the value field");
  }

  @Test
  void aStepThatIsEmptyIsNoListThatWasRead() {
    assertThat(Recognition.of(read("txn [[:r 1 nil]] → [[]]"))).containsExactly("rw-register");
  }
}
