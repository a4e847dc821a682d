package io.quorate.bench.command;

import com.example.SeatsModel;
import com.example.raft.Mistake;
import com.example.raft.Raft;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.Trial;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Trials of services and protocols with a planted bug, as a user writes them. They use only the API
 * of 0.9.0, so that they run on the jar of another checkout too.
 */
public final class PlantedTrials {

  private static final String RAFT = "raft-";
  private static final List<String> SERVICES = List.of("seats", "lock", "wrapping", "full-queue");

  private PlantedTrials() {}

  static List<String> names() {
    Stream<String> rafts =
        Stream.of(Mistake.values())
            .map(each -> RAFT + each.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    return Stream.concat(SERVICES.stream(), rafts).toList();
  }

  /**
   * Runs the trial of the bug {@code args[0]} from the seed {@code args[1]}. Prints the trial's
   * message, and before it the time at which the trial first reported the failure.
   */
  public static void main(String[] args) {
    System.setErr(
        new PrintStream(System.err, true) {
          @Override
          public void println(String line) {
            if (line.contains(" failed with seed ")) {
              printTimes();
            }
            super.println(line);
          }
        });
    try {
      trial(args[0]).named(args[0]).seed(Long.parseLong(args[1])).check();
    } catch (AssertionError failure) {
      System.out.println(failure.getMessage());
    }
  }

  private static void printTimes() {
    Duration processor = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    System.out.printf(
        "reported after %d ms, and %d ms of processor time%n",
        ManagementFactory.getRuntimeMXBean().getUptime(), processor.toMillis());
  }

  private static Trial trial(String name) {
    return switch (name) {
      case "seats" -> Trial.service(Seats::new).model(new SeatsModel());
      case "lock" -> Trial.service(Lock::new).model("", Lock::next);
      case "wrapping" ->
          Trial.service(Wrapping::new)
              .requests(_ -> "next")
              .model(0L, (last, _) -> new Step<>(last + 1, Long.toString(last + 1)));
      case "full-queue" -> Trial.service(FullQueue::new);
      default -> {
        Mistake mistake =
            Mistake.valueOf(
                name.substring(RAFT.length()).replace('-', '_').toUpperCase(Locale.ROOT));
        yield Trial.protocol(() -> new Raft(mistake));
      }
    };
  }

  /** The tutorial's bug: a passenger who is refused a seat loses the old one. */
  private static final class Seats implements TextService {
    private final Map<String, String> holders = new TreeMap<>();

    @Override
    public String answer(String request) {
      String[] words = request.split(" ", -1);
      if (words[0].equals("who")) {
        return holders.getOrDefault(words[1], "nobody");
      }
      holders.values().remove(words[1]);
      return holders.putIfAbsent(words[2], words[1]) == null ? "ok" : "taken";
    }

    @Override
    public String request(RandomGenerator random) {
      String passenger = random.nextBoolean() ? "ann" : "bob";
      int seat = random.nextInt(1, 4);
      return random.nextBoolean() ? "book " + passenger + " " + seat : "who " + seat;
    }
  }

  /** Anybody can unlock it, although the reply says otherwise. */
  private static final class Lock implements TextService {
    private String holder = "";

    static Step<String> next(String holder, String request) {
      String who = request.substring(request.indexOf(' ') + 1);
      if (request.startsWith("lock")) {
        return holder.isEmpty() ? new Step<>(who, "granted") : new Step<>(holder, "busy");
      }
      return holder.equals(who) ? new Step<>("", "released") : new Step<>(holder, "not yours");
    }

    @Override
    public String answer(String request) {
      Step<String> step = next(holder, request);
      holder = request.startsWith("unlock") ? "" : step.state();
      return Objects.requireNonNull(step.answer());
    }

    @Override
    public String request(RandomGenerator random) {
      return (random.nextBoolean() ? "lock " : "unlock ") + (random.nextBoolean() ? "ann" : "bob");
    }
  }

  /** Counts in a byte, so that its failure needs 128 requests. */
  private static final class Wrapping implements TextService {
    private byte last;

    @Override
    public String answer(String request) {
      last++;
      return Byte.toString(last);
    }
  }

  /** Throws when it holds more than twelve items, which random requests seldom achieve. */
  private static final class FullQueue implements TextService {
    private final long[] items = new long[12];
    private int size;

    @Override
    public String answer(String request) {
      if (request.equals("take")) {
        return size == 0 ? "empty" : Long.toString(items[--size]);
      }
      items[size++] = Long.parseLong(request);
      return "ok";
    }

    @Override
    public String request(RandomGenerator random) {
      return random.nextInt(100) < 57 ? "take" : Integer.toString(random.nextInt(100));
    }
  }
}
