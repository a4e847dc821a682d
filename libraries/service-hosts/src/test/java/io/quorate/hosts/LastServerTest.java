package io.quorate.hosts;

import static io.quorate.hosts.Programs.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.supervision.HostStatus.State;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A suspicion that all switches share must not end all servers. */
final class LastServerTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  private final Rack rack = new Rack("majority", Programs::counterWithIds);
  private int added;

  private void add(int times) {
    for (int i = 0; i < times; i++) {
      rack.send(id(added++) + "add");
      rack.run(1);
    }
  }

  private void suspect(String... switches) {
    List.of(switches).forEach(each -> rack.node(each).act(ServiceHosts::distrust));
  }

  private long restarted() {
    return HOSTS.stream().filter(each -> rack.server(each).starts > 1).count();
  }

  private boolean areAllBack() {
    return HOSTS.stream().allMatch(each -> rack.status(each).hasAll());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20, 45})
  void oneServerRunsUntilAnotherHasAllData(int delayMsMax) {
    rack.started();
    add(50);
    Random random = new Random(1);
    rack.noteDelayNs = () -> random.nextInt(delayMsMax + 1) * Rack.MS;

    suspect("S1", "S2", "S3");

    rack.runUntil(() -> {
      assertThat(HOSTS).anyMatch(each -> rack.server(each).handled.size() == 50);
      return areAllBack();
    });
    assertThat(restarted()).isEqualTo(3);
  }

  @Test
  void aHostThatLagsIsNoCopyOfTheLaterWrites() {
    rack.started();
    add(10);
    rack.stall("h1");
    add(40);

    suspect("S2", "S3");

    rack.runUntil(() -> {
      assertThat(HOSTS).anyMatch(each -> rack.server(each).handled.size() == 50);
      return restarted() == 2;
    });
  }

  @Test
  void aLoneSuspectIsReplacedAtOnce() {
    rack.started();
    add(50);

    suspect("S3");
    rack.run(300);

    assertThat(rack.server("h3").starts).isEqualTo(2);
  }

  @Test
  void theLastServerStaysWhileNoReplaySucceedsAndSaysSo() {
    rack.started();
    add(50);
    rack.server("h1").loses = _ -> true;
    rack.server("h2").loses = _ -> true;

    suspect("S1", "S2", "S3");
    rack.run(10_000);

    assertThat(rack.server("h3").starts).isEqualTo(1);
    assertThat(rack.status("h3").reason()).endsWith("stays until another host has the data");

    rack.node("S3").act(hosts -> hosts.resync("h3"));
    rack.runUntil(() -> rack.server("h3").starts == 2);
  }

  @Test
  void theOperatorCanKeepServersThatNoLogCanRebuild() {
    rack.logBytes = 1 << 15;
    rack.started();
    add(1_000);

    suspect("S1", "S2", "S3");
    rack.run(1_000);
    assertThat(rack.status("h1").state()).isEqualTo(State.GIVEN_UP);
    HOSTS.forEach(each -> rack.node("S" + each.charAt(1)).act(hosts -> hosts.trust(each)));
    rack.runUntil(this::areAllBack);

    assertThat(restarted()).isZero();
    assertThat(rack.ask(id(added) + "get")).singleElement().asString().endsWith("=1000");
  }
}
