package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.PORT;
import static io.quorate.ovs.server.PreloadedServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.StepReport;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The frozen library of revision 1, which replays the logs of release 0.5.0. */
@Live(programs = {"cc", "unshare", "nsenter"})
final class PreloadedFirstRevisionTest extends PreloadedSteps {

  @Override
  int revision() {
    return Revision.FIRST;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sleep",
        "clock_nanosleep",
        "poll",
        "select",
        "epoll",
        "futex",
        "semaphore",
        "sigtimedwait",
        "alarm",
        "sigwait",
        "sigchld",
        "join",
        "pthread_kill",
        "child",
        "condition",
        "timerfd",
        "timeout"
      })
  void aWaitOfAnHourEndsWhenTheLogsClockSaysSo(String call) throws IOException {
    assertWaitsAnHour(call);
  }

  @ParameterizedTest
  @ValueSource(strings = {"spin-clock", "spin-yield", "spin-poll", "spin-recv"})
  void aThreadThatSpinsUntilSomeTimeGetsThere(String way) throws IOException {
    assertThat(server(1).ask(way)).isEqualTo("100 ms");
  }

  @Test
  void givingUpRootWakesNoThreadAndStopsNoProgram() throws IOException {
    List<StepReport> reports = server(1).request("unprivileged", PORT);

    assertThat(text(reports)).isEqualTo("0");
    assertThat(reports.getLast().timerNs()).isEqualTo(PreloadedServer.START_NS + HOUR_NS);
  }

  @Test
  void theServerSeesTheSameNamesOnEveryHost() throws IOException {
    assertThat(server(1).ask("names")).isEqualTo("4194305 localhost 1 1999999999 7000 0");
  }
}
