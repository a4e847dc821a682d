package io.quorate.check.knossos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.Keying;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.ByKey;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import java.io.StringReader;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What Knossos is told of a history, so that none of what it trips over is in it. */
class QueriesTest {
  private static final Keyword NIL = new Keyword("quorate/nil");
  private static final Model<?> CAS_REGISTER = Models.casRegister(null, Reading.DEFAULT);

  @Test
  void aResultIsKnownFromTheInvocationOn() {
    Query query =
        only("0 :invoke :read nil", "1 :invoke :write 3", "1 :ok :write 3", "0 :ok :read 3");

    assertThat(text(query.lines()))
        .containsExactly("0 invoke read 3", "1 invoke write 3", "1 ok write 3", "0 ok read 3");
    assertThat(query.completed()).isEqualTo(2);
  }

  @Test
  void aDeleteRestoresTheEmptyInitialValue() {
    List<Query> queries =
        ask(
            Models.keyValue("", Reading.DEFAULT),
            "0 :invoke :delete [1 nil]",
            "0 :ok :delete [1 nil]");
    assertThat(queries.getFirst().lines()).extracting(KnossosOp::value).containsOnly("");
  }

  @Test
  void eachKeyGetsItsOwnInitialValue() {
    Model<?> model = Models.keyValue(new ByKey(Map.of(1L, 7L)), Reading.DEFAULT);
    List<Query> queries = ask(model, "0 :invoke :get [1 nil]", "0 :ok :get [1 7]");
    assertThat(queries.getFirst().model()).isEqualTo(new Query.OfKnossos("cas-register", 7L));
  }

  @Test
  void aDeleteThatReturnsSomethingIsNotDropped() {
    HistoryRecorder recorder = new HistoryRecorder();
    recorder.invoke(0, "delete", "x", null, 0);
    recorder.ok(0, new Tagged("existed", true), 1);
    assertThat(Queries.of(recorder.history(), Models.named("kv")).getFirst().model())
        .isInstanceOf(Query.InJava.class);
  }

  @Test
  void aReadOfNilSaysThatItWasNil() {
    Query query = only("0 :invoke :read nil", "0 :ok :read nil");

    assertThat(query.model()).isEqualTo(new Query.OfKnossos("cas-register", NIL));
    assertThat(query.lines()).extracting(KnossosOp::value).containsOnly(NIL);
  }

  @Test
  void whereAReadOfNilSaysNothingItIsLeftOut() {
    Model<?> model = Models.casRegister(null, Reading.KNOSSOS);

    assertThat(ask(model, "0 :invoke :read nil", "0 :ok :read nil")).isEmpty();
  }

  @Test
  void failedCallsAndCrashedReadsAreLeftOut() {
    Query query =
        only(
            "0 :invoke :write 1",
            "0 :fail :write :refused",
            "1 :invoke :read nil",
            "1 :info :read :timed-out",
            "2 :invoke :cas [1 2]",
            "2 :fail :cas [1 2]",
            "3 :invoke :write 4",
            "3 :ok :write 4");

    assertThat(text(query.lines())).containsExactly("0 invoke write 4", "0 ok write 4");
    assertThat(query.model()).isInstanceOf(Query.OfKnossos.class);
  }

  @Test
  void aFailedCasThatSawAnotherValueNeedsOurModel() {
    Model<?> model = Models.casRegister(null, Reading.PORCUPINE);
    List<Query> queries =
        ask(
            model,
            "0 :invoke :cas [1 2]",
            "0 :fail :cas [1 2]",
            "0 :invoke :read nil",
            "0 :ok :read nil");

    assertThat(queries).singleElement().extracting(Query::model).isInstanceOf(Query.InJava.class);
  }

  @Test
  void aCrashEndsItsProcessAndRepeatsItsArgument() {
    Query query =
        only(
            "7 :invoke :write 1",
            "7 :info :write :timed-out",
            "7 :invoke :write 2",
            "7 :ok :write 2");

    assertThat(text(query.lines()))
        .containsExactly("0 invoke write 1", "1 invoke write 2", "1 ok write 2", "0 info write 1");
  }

  @Test
  void whatIsPendingAtTheEndHasCrashed() {
    Query query = only("0 :invoke :write 1", "1 :invoke :write 2", "1 :ok :write 2");

    assertThat(query.lines().getLast().type()).isEqualTo(EventType.INFO);
    assertThat(query.completed()).isEqualTo(1);
  }

  @Test
  void eachKeyIsAQuestionOfItsOwn() {
    List<Query> queries =
        ask(
            Models.keyValue("", Reading.DEFAULT),
            "0 :invoke :put [\"a\" 1]",
            "1 :invoke :put [\"b\" 2]",
            "1 :ok :put [\"b\" 2]",
            "0 :ok :put [\"a\" 1]",
            "0 :invoke :delete [\"a\" nil]",
            "0 :ok :delete [\"a\" nil]");

    assertThat(queries).extracting(Query::partition).containsExactly("b", "a");
    assertThat(text(queries.getLast().lines()))
        .containsExactly("0 invoke write 1", "0 ok write 1", "0 invoke write ", "0 ok write ");
    assertThat(queries.getLast().model()).isEqualTo(new Query.OfKnossos("cas-register", ""));
  }

  @Test
  void aPartOfCrashesAloneNeedsNoAnswer() {
    assertThat(ask(CAS_REGISTER, "0 :invoke :write 1", "0 :info :write 1")).isEmpty();
  }

  @Test
  void valuesThatClojureComparesInItsOwnWayAreNamed() {
    Query query =
        only(
            "0 :invoke :write 0.0",
            "0 :ok :write 0.0",
            "0 :invoke :write -0.0",
            "0 :ok :write -0.0",
            "0 :invoke :write {:a 1}",
            "0 :ok :write {:a 1}",
            "0 :invoke :write [1 nil]",
            "0 :ok :write [1 nil]");

    Set<String> converted =
        query.lines().stream()
            .map(line -> line.value().getClass().getSimpleName() + " " + line.value())
            .collect(Collectors.toSet());
    assertThat(converted).hasSize(4).anyMatch(value -> value.endsWith("[1, :quorate/nil]"));
  }

  @Test
  void anAppendNeedsOurModel() {
    Model<?> kv = Models.keyValue("", Reading.DEFAULT);
    List<Query> queries = Queries.of(history("0 :invoke :append \"a\"", "0 :ok :append \"a\""), kv);

    assertThat(queries.getFirst().model()).isInstanceOf(Query.InJava.class);
    assertThat(text(queries.getFirst().lines())).containsExactly("0 invoke call 0", "0 ok call 0");
  }

  @Test
  void aTransactionSaysWhatItReadAndWhatItWrote() {
    List<Query> queries =
        ask(
            Models.named("multi-register", 7L, Reading.DEFAULT),
            "0 :invoke :txn [[:w :x 1] [:r :y nil]]",
            "1 :invoke :txn [[:r :x nil] [:w :y 2]]",
            "1 :info :txn :timed-out",
            "0 :ok :txn [[:w :x 1] [:r :y 7]]",
            "0 :invoke :read {:y nil :z nil}",
            "0 :ok :read {:y 2 :z nil}");

    assertThat(queries).hasSize(1);
    assertThat(queries.getFirst().model())
        .isEqualTo(new Query.OfKnossos("multi-register", Map.of(new Keyword("y"), 7L)));
    assertThat(text(queries.getFirst().lines()))
        .containsExactly(
            "0 invoke txn [[:write, :x, 1], [:read, :y, 7]]",
            "1 invoke txn [[:write, :y, 2]]",
            "0 ok txn [[:write, :x, 1], [:read, :y, 7]]",
            "0 invoke txn [[:read, :y, 2], [:read, :z, :quorate/nil]]",
            "0 ok txn [[:read, :y, 2], [:read, :z, :quorate/nil]]",
            "1 info txn [[:write, :y, 2]]");
  }

  @Test
  void aCrashedDequeueNeedsOurModel() {
    List<Query> queries =
        ask(
            Models.named("fifo-queue"),
            "0 :invoke :enqueue 1",
            "0 :ok :enqueue 1",
            "0 :invoke :enqueue 2",
            "0 :ok :enqueue 2",
            "1 :invoke :dequeue nil",
            "1 :info :dequeue nil",
            "2 :invoke :dequeue nil",
            "2 :ok :dequeue 2");

    Query query = queries.getFirst();
    assertThat(query.model()).isInstanceOf(Query.InJava.class);
    assertThat(query.lines()).hasSize(8);
  }

  @Test
  void aHistoryOfAnotherModelIsRefused() {
    assertThatThrownBy(() -> only("0 :invoke :enqueue 1", "0 :ok :enqueue 1"))
        .isInstanceOf(ModelMismatch.class)
        .hasMessageContaining("enqueue");
  }

  private static History history(String... events) {
    String text =
        Arrays.stream(events).map(event -> "[" + event + "]\n").collect(Collectors.joining());
    return HistoryReader.read("test", new StringReader(text), Keying.DETECT);
  }

  private static List<Query> ask(Model<?> model, String... events) {
    return Queries.of(history(events), model);
  }

  private static Query only(String... events) {
    List<Query> queries = ask(CAS_REGISTER, events);
    assertThat(queries).hasSize(1);
    return queries.getFirst();
  }

  private static List<String> text(List<KnossosOp> lines) {
    return lines.stream()
        .map(
            line -> line.process() + " " + line.type().word() + " " + line.f() + " " + line.value())
        .toList();
  }
}
