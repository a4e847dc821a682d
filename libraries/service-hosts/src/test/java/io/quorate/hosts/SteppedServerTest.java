package io.quorate.hosts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.Step.Kind;
import io.quorate.hosts.step.Step.Seed;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.step.StepReport.State;
import io.quorate.hosts.step.SteppedServer;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SteppedServerTest {

  private static final Seed SEED = new Seed(1, 2);
  private static final int PORT = 53;

  /** Sets timers, draws numbers or tells the time; each timer sends its time. */
  private static final class Alarms implements SteppedServer.Program {
    private final TreeSet<Long> timersNs = new TreeSet<>();

    @Override
    public boolean received(Step request, SteppedServer server) {
      if (request.port() != PORT) {
        return false;
      }
      for (String word : new String(request.payload(), US_ASCII).split(" ", -1)) {
        switch (word) {
          case "draw" -> send(server, Long.toString(server.random().nextLong()));
          case "time" -> send(server, "time " + server.nowNs());
          case "long" -> send(server, "x".repeat(StepReport.PAYLOAD_BYTES_MAX + 1));
          default -> timersNs.add(Long.parseLong(word));
        }
      }
      return true;
    }

    @Override
    public long timerNs() {
      return timersNs.isEmpty() ? SteppedServer.NEVER : timersNs.first();
    }

    @Override
    public void woken(SteppedServer server) {
      timersNs.removeFirst();
      send(server, "timer " + server.nowNs());
    }

    private static void send(SteppedServer server, String text) {
      server.send(new Datagram(7, 8, 9, 0, text.getBytes(US_ASCII)));
    }
  }

  private static SteppedServer started(long number, Seed seed) {
    SteppedServer server = new SteppedServer(new Alarms());
    assertThat(server.take(Step.without(Kind.START, 1, number, 100, seed)))
        .containsExactly(new StepReport(State.AT_REST, 0, 0, number, SteppedServer.NEVER, null));
    return server;
  }

  private static Step request(long number, long timeNs, Seed seed, String text) {
    return new Step(Kind.REQUEST, 1, number, timeNs, seed, 7, 8, PORT, text.getBytes(US_ASCII));
  }

  private static List<String> texts(List<StepReport> reports) {
    return reports.stream()
        .map(each -> new String(Objects.requireNonNull(each.datagram()).payload(), US_ASCII))
        .toList();
  }

  @Test
  void onlyTheNextStepWithTheSeedOfTheStartRuns() {
    assertThat(new SteppedServer(new Alarms()).take(request(1, 100, SEED, "time")))
        .extracting(StepReport::state)
        .containsExactly(State.NOT_STARTED);
    SteppedServer server = started(4, SEED);
    assertThat(server.receive("time".getBytes(US_ASCII))).isEmpty();
    assertThat(server.take(request(5, 100, new Seed(1, 3), "time")))
        .extracting(StepReport::state)
        .containsExactly(State.FOREIGN);
    StepReport last = server.receive(request(5, 110, SEED, "time time").encode()).getLast();
    assertThat(server.take(request(5, 120, SEED, "time"))).containsExactly(last);
    assertThat(server.take(request(7, 120, SEED, "time"))).containsExactly(last);
    assertThat(server.take(Step.without(Kind.START, 1, 6, 120, SEED))).containsExactly(last);
    assertThat(texts(server.take(request(6, 90, SEED, "time")))).containsExactly("time 110");
  }

  @Test
  void timersFireAtTheirOwnTimesBeforeTheRequest() {
    SteppedServer server = started(0, SEED);
    List<StepReport> first = server.take(request(1, 100, SEED, "150 50 170 200 201"));
    assertThat(texts(first)).as("a timer in the past").containsExactly("timer 100");
    assertThat(first.getLast().timerNs()).isEqualTo(150);
    List<StepReport> reports = server.take(request(2, 200, SEED, "time"));
    assertThat(texts(reports)).containsExactly("timer 150", "timer 170", "timer 200", "time 200");
    assertThat(reports).extracting(StepReport::index).containsExactly(0, 1, 2, 3);
    assertThat(reports)
        .extracting(StepReport::state)
        .containsExactly(State.RUNNING, State.RUNNING, State.RUNNING, State.AT_REST);
    assertThat(reports.getLast().timerNs()).isEqualTo(201);
  }

  @Test
  void randomNumbersDependOnlyOnTheSeedAndTheStep() {
    String draws = "draw draw draw draw draw";
    SteppedServer original = started(0, SEED);
    List<String> first = texts(original.take(request(1, 100, SEED, draws)));
    List<String> second = texts(original.take(request(2, 100, SEED, draws)));
    assertThat(second).doesNotHaveDuplicates().doesNotContainAnyElementsOf(first);
    assertThat(texts(started(1, SEED).take(request(2, 100, SEED, draws)))).isEqualTo(second);
    Seed other = new Seed(1, 3);
    assertThat(texts(started(1, other).take(request(2, 100, other, draws))))
        .doesNotContainAnyElementsOf(second);
  }

  @Test
  void whatIsDroppedIsReportedOnce() {
    SteppedServer server = started(0, SEED);
    Step elsewhere = new Step(Kind.REQUEST, 1, 1, 100, SEED, 7, 8, PORT + 1, new byte[0]);
    assertThat(server.take(elsewhere).getLast().signs()).isEqualTo(StepReport.NO_SOCKET);
    assertThat(server.take(request(2, 100, SEED, "long")).getLast().signs())
        .isEqualTo(StepReport.DROPPED_DATAGRAM);
    List<StepReport> many =
        server.take(request(3, 100, SEED, "time" + " time".repeat(StepReport.DATAGRAMS_MAX)));
    assertThat(many).hasSize(StepReport.DATAGRAMS_MAX);
    assertThat(many.getLast().signs()).isEqualTo(StepReport.DROPPED_DATAGRAM);
  }
}
