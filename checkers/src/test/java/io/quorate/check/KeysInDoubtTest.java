package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.GeneratedHistories.Shape;
import io.quorate.check.history.Answers;
import io.quorate.check.history.Event;
import io.quorate.check.history.FieldNames;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.history.Keying;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A field of an unknown name may hold the key: no verdict depends on whether it does. */
class KeysInDoubtTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  private static History read(String events, String... fields) {
    return HistoryReader.read(
        "h", new StringReader(events), Keying.DETECT, Answers.NONE, FieldNames.of(List.of(fields)));
  }

  /** Registers and counters begin with 0. */
  private static Answer judge(History history, String name) {
    boolean counts = name.endsWith("register") || name.equals("counter");
    Model<?> model = counts ? Models.named(name, 0L, Reading.DEFAULT) : Models.named(name);
    return Checker.judge(history, model, Engine.AUTO, AMPLE);
  }

  /** Operations one after another, as {@code client cell f value}. */
  private static String events(String operations, String field) {
    StringBuilder json = new StringBuilder();
    for (String operation : operations.split(", ", -1)) {
      String[] words = operation.split(" ", -1);
      boolean tells = List.of("read", "dequeue", "pop").contains(words[2]);
      String event =
          String.format(
              "{\"process\":%s,\"type\":\"%%s\",\"f\":\"%s\",\"%s\":\"%s\",\"value\":%%s}%%n",
              words[0], words[2], field, words[1]);
      json.append(String.format(event, "invoke", tells ? "null" : words[3]));
      json.append(String.format(event, "ok", words[3]));
    }
    return json.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register   | 0 a write 1, 1 b write 2, 0 a read 1                           | Unknown
          register   | 0 a write 1, 0 a write 2, 1 b write 1, 0 a read 1, 1 b read 1  | Unknown
          register   | 0 a write 1, 1 b write 2, 0 c read 0, 1 b read 2               | Unknown
          register   | 0 a write 1, 1 b write 2, 1 b read 2                           | Valid
          register   | 0 a write 1, 0 a write 2, 1 b write 3, 0 a read 1              | Invalid
          register   | 0 a write 1, 1 b read 1, 0 a write 2, 1 b read 2, 1 b read 2   | Valid
          mutex      | 0 a acquire null, 1 b acquire null                             | Unknown
          mutex      | 0 a acquire null, 0 a release null, 1 b acquire null           | Valid
          fifo-queue | 0 a enqueue 1, 1 b enqueue 2, 1 b dequeue 2                    | Unknown
          fifo-queue | 0 a enqueue 1, 1 b enqueue 2, 0 a dequeue 1                    | Valid
          counter    | 0 a add 1, 1 b add 5, 0 a read 1, 1 b read 5                   | Unknown
          """)
  void thereIsAVerdictIfItIsTheSameEitherWay(String model, String operations, String verdict) {
    Answer answer = judge(read(events(operations, "cell")), model);
    assertThat(answer.verdict().getClass().getSimpleName())
        .as(answer.toString())
        .isEqualTo(verdict);
    boolean unknown = answer.verdict() instanceof Verdict.Unknown;
    String question = String.valueOf(answer.remark());
    assertThat(question.contains("field \"cell\" holds the key: pass --field cell=key or"))
        .isEqualTo(unknown);
  }

  @Test
  void whoSaysWhatTheFieldHoldsIsToldTheVerdict() {
    String events = events("0 a write 1, 1 b write 2, 0 a read 1", "cell");
    assertThat(judge(read(events, "cell=key"), "register").verdict())
        .isInstanceOf(Verdict.Valid.class);
    assertThat(judge(read(events, "cell=none"), "register").verdict())
        .isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void aFieldMayBeAPartOfTheKey() {
    String events = events("0 a write 1, 1 b write 2, 0 a read 1", "table");
    String keyed = events.replace("\"value\"", "\"key\":\"x\",\"value\"");
    Answer answer = judge(read(keyed), "register");
    assertThat(answer.verdict()).isInstanceOf(Verdict.Unknown.class);
    assertThat(answer.remark()).contains("--field table=key or --field table=none");
    assertThat(judge(read(keyed, "table=key"), "register").verdict())
        .isInstanceOf(Verdict.Valid.class);
    assertThat(judge(read(keyed, "table=none"), "register").verdict())
        .isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void aFieldMayBeEmptyNowAndThen() {
    String events = events("0 a write 1, 1 b write 2, 0 a read 1", "cell");
    String some = events.replace("\"b\"", "null");
    assertThat(judge(read(some), "register").verdict()).isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void whatNamesANodeIsNoKey() {
    String events = events("0 n1 write 1, 1 n2 write 2, 0 n1 read 1", "region");
    assertThat(judge(read(events), "register").verdict()).isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void transactionsMayHaveAStoreForEachKey() {
    String events =
        """
        {:process 0, :type :invoke, :f :txn, :db :a, :value [[:append :x 1]]}
        {:process 0, :type :ok, :f :txn, :db :a, :value [[:append :x 1]]}
        {:process 1, :type :invoke, :f :txn, :db :b, :value [[:r :x nil]]}
        {:process 1, :type :ok, :f :txn, :db :b, :value [[:r :x nil]]}
        """;
    assertThat(Transactions.check(read(events), Workload.LIST_APPEND, AMPLE).ruling())
        .isEqualTo(Ruling.UNKNOWN);
    assertThat(Transactions.check(read(events, "db=key"), Workload.LIST_APPEND, AMPLE).ruling())
        .isEqualTo(Ruling.VALID);
  }

  /** Each client may keep to one key. */
  private static History ofClients(History history, boolean keepsToKey) {
    HistoryRecorder recorder = new HistoryRecorder();
    for (Event e : history.events()) {
      int key = e.key() instanceof Long n ? n.intValue() : 0;
      int process = keepsToKey ? 10 * e.process() + key : e.process();
      switch (e.type()) {
        case INVOKE -> recorder.invoke(process, e.f(), e.key(), e.value(), e.timeNs());
        case OK -> recorder.ok(process, e.value(), e.timeNs());
        case FAIL -> recorder.fail(process, e.error(), e.timeNs());
        case INFO -> recorder.info(process, e.error(), e.timeNs());
      }
    }
    return recorder.history();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void noDrawnHistoryIsJudgedWrongly(boolean keepsToKey, boolean broken) {
    int decided = 0;
    for (int seed = 0; seed < 1000; seed++) {
      Random random = new Random(seed);
      Shape shape = new Shape(2, 3 + seed % 12, 3, 0.5, 0, 2 + seed % 2);
      History drawn = ofClients(GeneratedHistories.casRegister(shape, random), keepsToKey);
      History history = broken ? Mutations.changeOneRead(drawn, random, 3) : drawn;
      StringWriter json = new StringWriter();
      HistoryWriter.writeJsonLines(history, json);
      Verdict truth = judge(history, "cas-register").verdict();
      String events = json.toString().replace("\"key\":", "\"cell\":");
      Verdict verdict = judge(read(events), "cas-register").verdict();
      if (!(verdict instanceof Verdict.Unknown)) {
        decided++;
        assertThat(verdict).as("seed %d%n%s", seed, events).hasSameClassAs(truth);
      }
    }
    assertThat(decided).isGreaterThan(50);
  }
}
