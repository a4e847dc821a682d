package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ServiceContext;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.spi.TimedService;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --service} and {@code --model}. */
final class OwnServiceTest {

  private static final String NAME = OwnServiceTest.class.getName();

  @TempDir private Path temp = Path.of("");

  static final class Tickets implements TextService {
    private long last;

    @Override
    public String answer(String request) {
      last++;
      return Long.toString(last);
    }
  }

  /** Also tells its latest client the time, 10 ms later. */
  @SuppressWarnings("NullAway.Init") // Set by start and answer.
  static final class Dice implements TimedService {
    private ServiceContext context;
    private InetSocketAddress latest;

    @Override
    public void start(ServiceContext given) {
      context = given;
    }

    @Override
    public String answer(String request) {
      latest = context.client();
      context.wakeAt(context.nowMs() + 10);
      return context.random().nextInt(1, 7) + " at " + context.nowMs();
    }

    @Override
    public void wake() {
      context.send(latest, "it is " + context.nowMs());
    }
  }

  static final class TicketModel implements ServiceModel<Long> {
    @Override
    public Long initial() {
      return 0L;
    }

    @Override
    public Step<Long> next(Long last, String request) {
      return new Step<>(last + 1, Long.toString(last + 1));
    }
  }

  /** Expects numbers from 0 on. */
  static final class OtherModel implements ServiceModel<Long> {
    @Override
    public Long initial() {
      return 0L;
    }

    @Override
    public Step<Long> next(Long last, String request) {
      return new Step<>(last + 1, Long.toString(last));
    }
  }

  static final class Needy implements TextService {
    private final String greeting;

    Needy(String greeting) {
      this.greeting = greeting;
    }

    @Override
    public String answer(String request) {
      return greeting;
    }
  }

  private static String classes() throws URISyntaxException {
    return Path.of(OwnServiceTest.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
  }

  private static Invocation run(String service, Object... more) {
    List<Object> words =
        new ArrayList<>(
            List.of("run", "wan-three", "--service", service, "--duration", "200ms", "--no-out"));
    words.addAll(List.of(more));
    return Invocation.of(words.toArray());
  }

  @Tag("slow")
  @Test
  void aServiceAndItsModelAreNamedByTheirClasses() throws URISyntaxException {
    Path place = temp.resolve("run");
    Invocation run =
        Invocation.of(
            "run",
            "wan-three",
            "--service",
            classes() + ":" + NAME + "$Tickets",
            "--model",
            NAME + "$TicketModel",
            "--faults",
            "random",
            "--duration",
            "500ms",
            "--out",
            place);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.field("history")).isEqualTo("linearizable");
    assertThat(place.resolve("history.edn")).content().contains(":f :request, :value \"request ");

    Invocation again = Invocation.of("replay", place);

    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(again.field("digest")).isEqualTo(run.field("digest"));

    String models = classes() + ":" + NAME;
    Invocation right = Invocation.of("check", place, "--model", models + "$TicketModel");
    Invocation wrong = Invocation.of("check", place, "--model", models + "$OtherModel");

    assertThat(right.exitCode()).as(right.err()).isZero();
    assertThat(wrong.exitCode()).as(wrong.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(wrong.out()).contains("the right answer is \"0\"");
  }

  @Tag("slow")
  @Test
  void aTimedServiceGetsTheLogsClockAlsoInItsReplay() throws URISyntaxException {
    Path place = temp.resolve("run");
    String service = classes() + ":" + NAME + "$Dice";
    Invocation run =
        Invocation.of(
            "run", "wan-three", "--service", service, "--duration", "50ms", "--out", place);

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(place.resolve("history.edn")).content().containsPattern("\"[1-6] at 18934560000");
    assertThat(Invocation.of("replay", place).field("digest")).isEqualTo(run.field("digest"));
    assertThat(Invocation.of("run", "wan-three-kv", "--service", service, "--no-out").err())
        .contains("no clock for a TimedService");
  }

  @Tag("slow")
  @Test
  void theOptionForTheLogsClockIsKeptInTheRunAndInItsCommand() throws URISyntaxException {
    Path place = temp.resolve("run");
    Invocation run =
        Invocation.of("run", "wan-three", "--deterministic", "--duration", "50ms", "--out", place);

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(place.resolve("faults.yaml")).content().contains("servers: deterministic");
    assertThat(Invocation.of("replay", place).field("digest")).isEqualTo(run.field("digest"));
    assertThat(run(classes() + ":" + NAME + "$Tickets", "--deterministic").field("run it again"))
        .endsWith(" --deterministic");
    assertThat(Invocation.of("run", "wan-three-kv", "--deterministic", "--no-out").err())
        .contains("has no service hosts");
  }

  @Test
  void aServiceThatItsModelDoesNotExplainIsAViolation() throws URISyntaxException {
    Invocation run = run(classes() + ":" + NAME + "$Tickets", "--model", NAME + "$OtherModel");

    assertThat(run.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(run.field("history")).isEqualTo("NOT linearizable");
    assertThat(run.field("run it again")).contains("--service", "$Tickets", "--model");
  }

  @Test
  void whatCannotBeLoadedIsToldInOneLine() throws IOException, URISyntaxException {
    Path jar = temp.resolve("tickets.jar");
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file)) {
      out.putNextEntry(new JarEntry("com/example/Tickets.class"));
    }
    String here = classes() + ":" + NAME;

    assertRefused(
        run("Tickets"), "is not of the form PATH:CLASS; write it like target/tickets.jar:com.");
    assertRefused(run("missing.jar:Tickets"), "there is no file or directory missing.jar");
    assertRefused(run(jar + ":Tickets"), "did you mean com.example.Tickets?");
    assertRefused(run(here + "$TicketModel"), "does not implement io.quorate.spi.TextService");
    assertRefused(run(here + "$Needy"), "has no constructor without parameters");
    assertRefused(run(here + "$Tickets", "--model", NAME), "does not implement");
    assertRefused(
        run(here + "$Tickets", "--workload", "memcached"), "clients use that service's protocol");
    assertRefused(Invocation.of("run", "wan-three", "--model", "Tickets"), "add --service");
  }

  private static void assertRefused(Invocation run, String why) {
    assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).hasLineCount(1).contains(why);
  }
}
