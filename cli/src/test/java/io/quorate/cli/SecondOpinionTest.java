package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.check.knossos.Knossos;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.verdict.SecondOpinion;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.testkit.Trial;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --knossos} and {@code withKnossos()}. */
final class SecondOpinionTest {

  private static final String KNOSSOS = System.getProperty("quorate.knossos", "");
  private static final String TICKETS = ".:" + OwnServiceTest.Tickets.class.getName();

  @TempDir private Path temp = Path.of("");

  /** Refuses every reply when Knossos asks, which is the only way to make the engines disagree. */
  static final class TwoFaced implements ServiceModel<Long> {
    @Override
    public Long initial() {
      return 0L;
    }

    @Override
    public Step<Long> next(Long last, String request) {
      boolean isKnossos =
          StackWalker.getInstance()
              .walk(frames -> frames.anyMatch(each -> each.getClassName().startsWith("knossos.")));
      return new Step<>(last + 1, isKnossos ? "none" : Long.toString(last + 1));
    }
  }

  /** Runs in a JVM that has Knossos on its class path, in an empty directory. */
  static final class WithKnossos {
    private WithKnossos() {}

    static void main() {
      for (int seed = 1; seed <= 15; seed++) {
        expect(
            ExitCode.FINE,
            "agrees",
            "--seed",
            seed,
            "--faults",
            "random",
            "--duration",
            "1s",
            "--no-out");
      }
      for (int seed = 16; seed <= 20; seed++) {
        expect(
            ExitCode.VIOLATION,
            "agrees",
            "--seed",
            seed,
            "--server",
            OneVerdictTest.server(seed % 2 == 0 ? "stubborn" : "shouts"),
            "--duration",
            "300ms",
            "--no-out");
      }
      String model = TwoFaced.class.getName();
      expect(
          ExitCode.BROKEN,
          "DISAGREES",
          "--service",
          TICKETS,
          "--model",
          model,
          "--duration",
          "30ms",
          "--out",
          "run");
      assertThat(Invocation.of("check", "run", "--model", ".:" + model, "--knossos").exitCode())
          .isEqualTo(ExitCode.BROKEN);

      assertThat(Invocation.of("check", "rw-register-circle", "--knossos").out())
          .contains("G1c", "Knossos has no verdict");

      Trial trial =
          Trial.service(OwnServiceTest.Tickets::new).runs(3).withKnossos().shrinking(Duration.ZERO);
      assertThat(trial.model(new OwnServiceTest.TicketModel()).check().runs()).isEqualTo(3);
      assertThatThrownBy(trial.model(new TwoFaced())::check)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("DISAGREES");
      assertThatThrownBy(trial.model(new OwnServiceTest.OtherModel())::check)
          .hasMessageContaining("not linearizable");
    }

    private static void expect(int exitCode, String opinion, Object... options) {
      Invocation run =
          Invocation.of(
              Stream.concat(
                      Stream.of("run", "wan-three", "--knossos", "--budget", "30min"),
                      Stream.of(options))
                  .toArray());

      assertThat(run.field("knossos")).as(run.out()).startsWith(opinion);
      assertThat(run.exitCode()).as(run.out()).isEqualTo(exitCode);
    }
  }

  @Tag("real")
  @Tag("long")
  @Test
  void knossosJudgesRunsAndTrials() throws IOException, InterruptedException {
    assumeFalse(KNOSSOS.isEmpty(), "Knossos is not on the class path (-Dquorate.knossos): skipped");
    List<String> command = Invocation.javaCommand(List.of("-Dquorate.root=" + Invocation.ROOT));
    command.set(command.size() - 2, command.get(command.size() - 2) + File.pathSeparator + KNOSSOS);
    command.set(command.size() - 1, WithKnossos.class.getName());

    Invocation all = Invocation.of(temp, command);

    assertThat(all.exitCode()).as(all.err()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "FINE, FINE, 0, agrees",
    "VIOLATION, VIOLATION, 1, agrees",
    "FINE, VIOLATION, 4, disagrees",
    "VIOLATION, FINE, 4, disagrees",
    "FINE, UNKNOWN, 3, unknown",
    "VIOLATION, UNKNOWN, 1, unknown",
    "UNKNOWN, FINE, 3, unknown"
  })
  void bothVerdictsDecideTheExitCode(
      RunOutcome own, RunOutcome knossos, int exitCode, String word) {
    Report report =
        SecondOpinion.addTo(Report.compact(own), List.of(new SecondOpinion(own, knossos, "why")));

    assertThat(ExitCode.of(report.outcome())).isEqualTo(exitCode);
    assertThat(report.json()).contains("\"knossos\":\"" + word);
  }

  @Test
  void aRunThatKnossosCannotJudgeDoesNotBegin() {
    assumeFalse(Knossos.isPresent(), "Knossos is built in");
    Path out = temp.resolve("run");

    assertThat(Invocation.of("run", "wan-three", "--knossos", "--out", out).err())
        .contains("not on the class path");
    assertThat(Invocation.of("run", "campus", "--knossos", "--out", out).err())
        .contains("has no history");
    assertThat(out).doesNotExist();
  }
}
