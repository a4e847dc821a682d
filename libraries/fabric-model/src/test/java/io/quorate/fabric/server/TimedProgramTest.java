package io.quorate.fabric.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.TimedService;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TimedProgramTest {

  private static final long MS = 1_000_000;
  private static final Step.Seed SEED = new Step.Seed(1, 2);
  private static final int CLIENT = 0xc0a80102;

  /** Each request is the time at which its sender wants to hear the time. */
  @SuppressWarnings("NullAway.Init") // Set by start and answer.
  private static final class AlarmClock implements TimedService {
    private ServiceContext context;
    private InetSocketAddress sleeper;

    @Override
    public void start(ServiceContext given) {
      context = given;
    }

    @Override
    public String answer(String request) {
      sleeper = context.client();
      context.wakeAt(Long.parseLong(request));
      return sleeper.toString();
    }

    @Override
    public void wake() {
      context.send(sleeper, "it is " + context.nowMs());
      assertThatThrownBy(context::client).hasMessageContaining("only within answer");
    }
  }

  private final AlarmClock service = new AlarmClock();
  private final SteppedServer server = new SteppedServer(new TimedProgram(service, 7));

  TimedProgramTest() {
    var _ = server.take(Step.without(Step.Kind.START, 1, 0, 100 * MS, SEED));
  }

  private List<StepReport> ask(long number, long timeMs, String text) {
    return server.take(
        new Step(
            Step.Kind.REQUEST, 1, number, timeMs * MS, SEED, CLIENT, 9, 7, text.getBytes(UTF_8)));
  }

  @Test
  void aTimerSendsToTheClientAtItsOwnTimeAndARetryDoesNotSetItAgain() {
    assertThat(ask(1, 100, "c 1 150").getLast().timerNs()).isEqualTo(150 * MS);

    List<StepReport> later = ask(2, 200, "c 1 150");

    assertThat(later)
        .map(each -> Objects.requireNonNull(each.datagram()))
        .allMatch(each -> each.address() == CLIENT && each.port() == 9 && each.sourcePort() == 7)
        .map(each -> new String(each.payload(), UTF_8))
        .containsExactly("* it is 150", "c 1 /192.168.1.2:9");
    assertThat(later.getLast().timerNs()).isEqualTo(SteppedServer.NEVER);
  }

  @Test
  void aTimerIsAtLeastAMillisecondAheadAndCanBeCancelled() {
    assertThat(ask(1, 100, "c 1 " + Long.MIN_VALUE).getLast().timerNs()).isEqualTo(101 * MS);
    assertThat(ask(2, 100, "c 2 " + Long.MAX_VALUE).getLast().timerNs())
        .isEqualTo(SteppedServer.NEVER);
  }

  @Test
  void theContextIsRefusedBetweenTheCalls() {
    assertThatThrownBy(service.context::nowMs).hasMessageContaining("only within start");
  }
}
