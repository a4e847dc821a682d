package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.check.Checker;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** When things happened, by the events' own numbers, by their times, and by where they stand. */
class EventOrderTest {
  /** By its times the read lies between the writes, behind which it stands. */
  private static final String READ_EARLIER =
      """
      {:process 4, :type :invoke, :f :write, :value 7, :time 10}
      {:process 4, :type :ok, :f :write, :value 7, :time 20}
      {:process 4, :type :invoke, :f :write, :value 8, :time 50}
      {:process 4, :type :ok, :f :write, :value 8, :time 60}
      {:process 5, :type :invoke, :f :read, :value nil, :time 30}
      {:process 5, :type :ok, :f :read, :value 7, :time 40}
      """;

  /** A read between two writes, each client by itself. */
  private static final String BY_CLIENT =
      """
      {:process 4, :type :invoke, :f :write, :value 7, :index 10}
      {:process 4, :type :ok, :f :write, :value 7, :index 11}
      {:process 4, :type :invoke, :f :write, :value 8, :index 15}
      {:process 4, :type :ok, :f :write, :value 8, :index 16}
      {:process :nemesis, :type :info, :f :pause, :index 12}
      {:process 5, :type :invoke, :f :read, :value nil, :index 13}
      {:process 5, :type :ok, :f :read, :value 7, :index 14}
      """;

  private static History read(String text) {
    return HistoryReader.read("h", new StringReader(text), Keying.DETECT);
  }

  private static boolean isValid(History history) {
    Verdict verdict =
        Checker.check(history, Models.named("register"), Budget.of(Duration.ofMinutes(1)));
    return verdict instanceof Verdict.Valid;
  }

  @Test
  void eventsAreInTheOrderOfTheirIndexes() {
    History history = read(BY_CLIENT);
    assertThat(history.events())
        .extracting(Event::index)
        .containsExactly(10L, 11L, 13L, 14L, 15L, 16L);
    assertThat(history.annotations().getFirst().at()).isEqualTo(2);
    assertThat(isValid(history)).isTrue();
    assertThat(isValid(read(BY_CLIENT.replaceAll(", :index \\d+", "")))).isFalse();
  }

  @Test
  void aCompletionMayStandBeforeItsInvocation() {
    List<String> lines = new ArrayList<>(BY_CLIENT.lines().toList());
    Collections.reverse(lines);
    assertThat(read(String.join("\n", lines)).events()).isEqualTo(read(BY_CLIENT).events());
  }

  @Test
  void indexesThatGiveNoOrderAreRefused() {
    assertRefused(BY_CLIENT.replace("index 13", "index 11"), 6, "index 11 is also on line 2");
    assertRefused(BY_CLIENT.replace(", :index 11", ""), 2, "an event without an index");
  }

  @Test
  void indexesThatCountOperationsAreNoContradiction() {
    String text =
        """
        {:process 0, :type :invoke, :f :write, :value 1, :index 0}
        {:process 0, :type :ok, :f :write, :value 1, :index 0}
        {:process 0, :type :invoke, :f :read, :value nil, :index 1}
        {:process 0, :type :ok, :f :read, :value 1, :index 1}
        """;
    assertThat(isValid(read(text))).isTrue();
  }

  @Test
  void anEventOutOfTurnIsToldWithItsLineAlsoWhereThereAreIndexes() {
    String text =
        """
        {:process 0, :type :invoke, :f :write, :value 1, :index 0}
        {:process 1, :type :ok, :f :write, :value 1, :index 1}
        {:process 0, :type :ok, :f :write, :value 1, :index 2}
        """;
    assertRefused(text, 2, "process 1 completes write (ok) but has none pending");
  }

  @Test
  void timesMayTellAnotherOrder() {
    String text = READ_EARLIER;
    History history = read(text);
    assertThat(isValid(history)).isFalse();
    TimeOrder order = Objects.requireNonNull(TimeOrder.of(history));
    assertThat(isValid(order.history())).isTrue();
    assertThat(order.stepBack()).isEqualTo(4);

    assertThat(TimeOrder.of(read(text.replace(":time 3", ":time 7").replace("40", "80")))).isNull();
    assertThat(TimeOrder.of(read(text.replaceAll(", :time \\d+", "")))).isNull();
    assertThat(TimeOrder.of(read(BY_CLIENT))).isNull();
  }

  /** One time that is missing or wrong must not hide what the others tell. */
  @Test
  void timesTellAnOrderAlsoWhereOneIsMissingOrBeforeItsInvocation() {
    for (String last : List.of("", ", :time 0", ", :time 65")) {
      String text =
          READ_EARLIER
              + """
              {:process 6, :type :invoke, :f :read, :value nil, :time 70}
              {:process 6, :type :ok, :f :read, :value 8%s}
              """
                  .formatted(last);
      assertThat(isValid(read(text))).isFalse();
      assertThat(isValid(Objects.requireNonNull(TimeOrder.of(read(text))).history())).isTrue();
    }
  }

  @Test
  void aFractionShowsThatAllTimesAreSeconds() {
    History history =
        read(
            """
            {:process 0, :type :invoke, :f :write, :value 1, :time 1}
            {:process 0, :type :ok, :f :write, :value 1, :time 1.5}
            {:process :nemesis, :type :info, :f :pause, :time 2}
            {:process 0, :type :invoke, :f :read, :value nil, :time 2}
            {:process 0, :type :ok, :f :read, :value 1, :time 2.25M}
            """);
    assertThat(history.events())
        .extracting(Event::timeNs)
        .containsExactly(1_000_000_000L, 1_500_000_000L, 2_000_000_000L, 2_250_000_000L);
    assertThat(history.annotations().getFirst().timeNs()).isEqualTo(2_000_000_000L);
  }

  private static void assertRefused(String text, long line, String reason) {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(text))
        .withMessageStartingWith("h:" + line + ": ")
        .withMessageContaining(reason);
  }
}
