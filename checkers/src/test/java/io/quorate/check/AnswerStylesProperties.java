package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.StyledHistories.Service;
import io.quorate.check.StyledHistories.Style;
import io.quorate.check.StyledHistories.Told;
import io.quorate.check.history.Answers;
import io.quorate.check.history.FieldNames;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.time.Duration;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Whatever a system answers to changes, the verdict is right, or there is none. The draws are the
 * same each time, for of 100,000 such small histories a few read as those of another system.
 */
class AnswerStylesProperties {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  private static String verdictOfStyle(Told told, Service service) {
    try {
      return verdict(told.styled(), service, Answers.NONE).getClass().getSimpleName();
    } catch (MalformedHistory e) {
      return "Refused";
    }
  }

  private static Verdict verdict(String events, Service service) {
    return verdict(events, service, Answers.NONE);
  }

  private static Verdict verdict(String events, Service service, Answers answers) {
    History history =
        HistoryReader.read(
            "drawn", new StringReader(events), Keying.DETECT, answers, FieldNames.NONE);
    return Checker.check(history, Models.named(service.model), AMPLE);
  }

  @Property(tries = 10_000, seed = "7", shrinking = ShrinkingMode.OFF)
  void aStyleOfAnswersTurnsNoVerdict(
      @ForAll Service service, @ForAll Style style, @ForAll boolean broken, @ForAll long seed) {
    Told told = StyledHistories.draw(service, style, broken, new Random(seed));
    if (!broken) {
      assertThat(verdict(told.plain(), service)).isInstanceOf(Verdict.Valid.class);
      assertThat(verdictOfStyle(told, service)).as(told.styled()).isNotEqualTo("Invalid");
    } else if (verdict(told.plain(), service) instanceof Verdict.Invalid) {
      assertThat(verdictOfStyle(told, service)).as(told.styled()).isNotEqualTo("Valid");
    }
  }

  @Property(tries = 2_000, seed = "7", shrinking = ShrinkingMode.OFF)
  void whoSaysWhatAnswersMeanIsToldTheVerdict(
      @ForAll Service service, @ForAll Style style, @ForAll boolean broken, @ForAll long seed) {
    Told told = StyledHistories.draw(service, style, broken, new Random(seed));
    Answers answers = Answers.of(StyledHistories.meanings(service, style, told.styled()));
    Verdict plain = verdict(told.plain(), service);
    if (!broken || plain instanceof Verdict.Invalid) {
      assertThat(verdict(told.styled(), service, answers))
          .as("%s%n%s", answers.functions(), told.styled())
          .hasSameClassAs(plain);
    }
  }

  @Example
  @Tag("long")
  void mostAnswersLeaveNoDoubt() {
    for (Style style : Style.values()) {
      int[] unknown = new int[2];
      int[] all = new int[2];
      for (Service service : Service.values()) {
        for (int seed = 0; seed < 200; seed++) {
          boolean broken = seed % 2 == 1;
          Told told = StyledHistories.draw(service, style, broken, new Random(seed));
          if (!broken || verdict(told.plain(), service) instanceof Verdict.Invalid) {
            int sort = broken ? 1 : 0;
            all[sort]++;
            unknown[sort] += verdictOfStyle(told, service).equals("Unknown") ? 1 : 0;
          }
        }
      }
      // An error code of a counter's add may be a wrong sum, which only the user can rule out.
      double mostOfRight = style == Style.CODES ? 0.28 : 0.25;
      assertThat((double) unknown[0] / all[0]).as("right, %s", style).isLessThan(mostOfRight);
      double mostOfBroken = style == Style.NODES ? 0.9 : 0.3;
      assertThat((double) unknown[1] / all[1]).as("broken, %s", style).isLessThan(mostOfBroken);
    }
  }
}
