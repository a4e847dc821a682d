package io.quorate.hosts;

import static io.quorate.hosts.Programs.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With a protocol and faults drawn from a seed, the client gets what a single server would send.
 * The faults hit one host or its switch, so no reply may be missing either.
 */
@Tag("slow")
class SingleServerTest {

  private static final List<String> COMMANDS =
      List.of("add", "add", "get", "quiet", "parts 3", "long 3000", "y".repeat(2_000));

  private enum Ids {
    NONE,
    CONSTANT,
    COUNTED,
    NAMED
  }

  @Tag("long")
  @Test
  void theClientGetsWhatASingleServerWouldSend() {
    for (int seed = 0; seed < Integer.getInteger("seeds", 40); seed++) {
      try {
        play(Ids.values()[seed % Ids.values().length], new Random(31L * seed));
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("seed " + seed + ": " + failure, failure);
      }
    }
  }

  private static void play(Ids ids, Random random) {
    Function<String, Function<String, List<String>>> programs =
        ids == Ids.NONE ? Programs::counter : Programs::counterWithIds;
    Rack rack = rack(programs, ids, random);
    Function<String, List<String>> single = programs.apply("single");
    List<String> expected = new ArrayList<>();
    int victim = 1 + random.nextInt(3);
    for (int i = 0; i < 120; i++) {
      // Switches learn from the first reply whether it has an id and several datagrams.
      String command = i == 0 ? "parts 2" : COMMANDS.get(random.nextInt(COMMANDS.size()));
      String request = (ids == Ids.NONE ? "" : id(ids == Ids.CONSTANT ? 0 : i)) + command;
      rack.send(4_000 + random.nextInt(2), request);
      expected.addAll(single.apply(request));
      rack.run(i == 0 ? 10 : random.nextInt(4) == 0 ? random.nextInt(40) : 0);
      if (random.nextInt(20) == 0) {
        strike(rack, victim, random);
      }
    }
    rack.run(10_000);

    assertThat(rack.replies.stream().map(SingleServerTest::brief))
        .containsExactlyInAnyOrderElementsOf(
            expected.stream().map(SingleServerTest::brief).toList());
    for (String host : List.of("h1", "h2", "h3")) {
      assertThat(rack.status(host).hasAll()).as("%s", rack.status(host)).isTrue();
      assertThat(rack.server(host).handled.size()).as(host).isEqualTo(120);
    }
    assertThat(rack.events(Kind.CONTRADICTED)).allMatch(text -> text.startsWith("h" + victim));
  }

  private static Rack rack(
      Function<String, Function<String, List<String>>> programs, Ids ids, Random random) {
    Rack rack = new Rack("majority", programs);
    rack.requestId = ids == Ids.NAMED ? RequestId.FIRST_TWO_BYTES : null;
    rack.canSave = random.nextBoolean();
    rack.logBytes = rack.canSave ? 1 << 16 : rack.logBytes;
    rack.noteCopies = () -> random.nextInt(10) == 0 ? 2 : 1;
    rack.noteDelayNs = () -> random.nextLong(Rack.MS);
    for (String host : List.of("h1", "h2", "h3")) {
      rack.server(host).stepNs = 1 + random.nextLong(Rack.MS);
    }
    return rack.started();
  }

  private static String brief(String reply) {
    return reply.length() < 20 ? reply : reply.substring(0, 3) + reply.length();
  }

  private static void strike(Rack rack, int victim, Random random) {
    Server server = rack.server("h" + victim);
    Rack.Node node = rack.node("S" + victim);
    long lengthNs = random.nextLong(300 * Rack.MS);
    switch (random.nextInt(6)) {
      case 0 -> server.restart();
      case 1 -> {
        server.stall(true);
        rack.after(lengthNs, () -> server.stall(false));
      }
      case 2 -> {
        server.loses = _ -> random.nextInt(3) == 0;
        rack.after(lengthNs, () -> server.loses = _ -> false);
      }
      case 3 -> {
        node.isOff = true;
        rack.after(lengthNs, node::start);
      }
      case 4 -> {
        node.isDiskFull = true;
        rack.after(lengthNs, () -> node.isDiskFull = false);
      }
      default -> node.killedAtWrite = 1 + random.nextInt(20);
    }
  }
}
