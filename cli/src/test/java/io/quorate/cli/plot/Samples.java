package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plots of the usual kinds, and awkward ones. The numbers are made up. */
final class Samples {
  static final String MARKUP = "<script>&amp;\"'\\(x^2\\) <a href=\"y\">{.2f}</a> @x ^y %s $1 n0n";

  private static final String LONG =
      "Paxos on end hosts with members=9, loss=0.5% and the leader in the most distant data centre";

  private Samples() {}

  /** Prints all plots. */
  public static void main(String[] args) {
    all().values().forEach(each -> System.out.print(each.svg()));
  }

  static Map<String, Plot> all() {
    Map<String, Plot> all = new LinkedHashMap<>();
    all.put("latency", latency());
    all.put("fail-over", failOver());
    all.put("loss", plot(log("Loss (%)"), log("p99 latency (ms)"), loss()));
    all.put("members", members());
    all.put("leaders", categories("Frankfurt am Main", "Northern Virginia", "Tokyo", "São Paulo"));
    all.put("turned", categories(numbered("Amsterdam-", 12)));
    all.put("numbered", categories(LONG, LONG + " again", "S".repeat(60)));
    all.put("twelve", twelve());
    all.put("long", longTexts());
    all.put(
        "chinese",
        new Plot(
            "延迟".repeat(30),
            "延迟".repeat(50),
            linear("x"),
            linear("y"),
            List.of(curve("交换机".repeat(20), 1, 1))));
    all.put(
        "named",
        plot(linear("x"), linear("y"), curve("org.example.paxos.Sequencer in switches", 1, 1)));
    all.put("markup", markup());
    all.put("empty", plot(linear("x"), log("y")));
    all.put("one", plot(log("x"), linear("y"), curve("only", 4, 0.3)));
    all.put("zeros", plot(linear("x"), log("y"), curve("a", 1, 0, 2, 0, 3, 0), curve("none")));
    all.put(
        "gaps", plot(linear("x"), log("y"), curve("a", 1, 3, 2, Double.NaN, 3, 40, 4, 0, 5, -1)));
    all.put("wide", plot(log("x"), linear("y"), curve("a", 1e-9, -3e11, 1, 1, 1e15, 7e12)));
    all.put("million", plot(linear("x"), linear("y"), curve("a", 1013, 17, 2_987_654, 2_987_654)));
    return all;
  }

  /** Plots of a few points with any numbers. */
  static List<Plot> drawn() {
    Random random = new Random(7);
    List<Plot> plots = new ArrayList<>();
    for (int round = 0; round < 60; round++) {
      double xUnit = Math.pow(10, random.nextInt(-8, 12));
      double yUnit = Math.pow(10, random.nextInt(-8, 12));
      List<Point> points =
          Stream.generate(() -> new Point(range(random, xUnit), range(random, yUnit), Mark.FINE))
              .limit(random.nextInt(1, 6))
              .toList();
      Axis x = random.nextBoolean() ? log("x") : linear("x");
      Axis y = random.nextBoolean() ? log("y") : linear("y");
      plots.add(plot(x, y, new Curve("a", Stroke.MEASURED, points)));
    }
    return plots;
  }

  private static Range range(Random random, double unit) {
    double[] odd = {
      0, -0.0, -unit, Double.NaN, Double.POSITIVE_INFINITY, Double.MAX_VALUE, Double.MIN_VALUE
    };
    double value = unit * (random.nextBoolean() ? random.nextDouble(10) : random.nextInt(1, 4));
    return switch (random.nextInt(8)) {
      case 0 -> Range.of(odd[random.nextInt(odd.length)]);
      case 1 -> new Range(value, odd[random.nextInt(odd.length)], odd[random.nextInt(odd.length)]);
      case 2 -> new Range(value, value / 2, value * 3);
      default -> Range.of(value);
    };
  }

  static Plot latency() {
    List<Curve> curves = new ArrayList<>();
    List<String> names = List.of("Paxos in switches", "Paxos on hosts", "no replication");
    for (int index = 0; index < names.size(); index++) {
      double limit = List.of(42_000, 19_000, 61_000).get(index);
      double idle = List.of(0.42, 0.71, 0.25).get(index);
      for (Stroke stroke : Stroke.values()) {
        double spread = stroke == Stroke.MEASURED ? 0.05 : 0;
        List<Point> points = new ArrayList<>();
        for (double load : new double[] {0.1, 0.3, 0.55, 0.8, 0.95, 1.2}) {
          double rate = limit * (load > 1 ? 0.9 : load) * (1 - spread);
          double latency = idle * (1 + 3 * spread) * (1 + 2 * load * load * load * load);
          Mark mark = load < 1 ? Mark.FINE : index == 1 ? Mark.FAILED : Mark.OVERLOADED;
          points.add(new Point(around(rate, spread * load), around(latency, 2 * spread), mark));
        }
        curves.add(new Curve(names.get(index), stroke, points));
      }
    }
    String caption = "wan-three.yaml, 3 members, 64 clients. Medians of 5 rounds of 2 s each.";
    Axis x = linear("Throughput (requests/s)");
    return new Plot("Latency against throughput", caption, x, linear("p50 latency (ms)"), curves);
  }

  static Plot failOver() {
    Random random = new Random(1);
    List<Curve> curves = new ArrayList<>();
    for (int index = 0; index < 2; index++) {
      List<Point> points = new ArrayList<>();
      for (int step = 0; step < 100; step++) {
        boolean isDown = step >= 40 && step < 47 + 6 * index;
        double rate = isDown ? 0 : 20_000 - 8_000 * index + random.nextInt(900);
        points.add(new Point(Range.of(step * 0.03), around(rate, 0.08), Mark.FINE));
      }
      curves.add(new Curve(index == 0 ? "switches" : "hosts", Stroke.MEASURED, points));
    }
    return new Plot(
        "Fail-over",
        "",
        linear("Time (s)"),
        linear("Throughput (requests/s)"),
        curves,
        List.of(new Period("a crash", 1, 1.5)));
  }

  private static Curve[] loss() {
    return new Curve[] {
      curve("switches", 0, 0.8, 0.01, 0.9, 0.1, 2, 1, 21, 10, 180),
      curve("hosts", 0, 1.3, 0.01, 1.6, 0.1, 11, 1, 44, 10, 420)
    };
  }

  static Plot members() {
    return plot(
        linear("Members"),
        linear("p50 latency (µs)"),
        curve("switches", 3, 821, 5, 821, 7, 821, 9, 821),
        curve("my protocol", 3, 821, 5, 821, 7, 821, 9, 821),
        curve("hosts", 3, 821, 5, 1100, 7, 1250, 9, 1400));
  }

  static Plot twelve() {
    Curve[] curves =
        IntStream.rangeClosed(1, 12)
            .mapToObj(n -> curve("clients=" + n, 1, n, 2, 2 * n, 4, 3 * n, 8, 3.5 * n, 16, 4 * n))
            .toArray(Curve[]::new);
    return plot(log("Window"), linear("Throughput (requests/s)"), curves);
  }

  private static Plot longTexts() {
    List<Curve> curves = List.of(curve(LONG, 1, 2, 2, 3), curve("W".repeat(70), 1, 1, 2, 5));
    return new Plot(LONG, (LONG + ". ").repeat(3), linear(LONG), linear(LONG), curves);
  }

  static Plot markup() {
    Axis x = new Axis(MARKUP, Scale.LINEAR, List.of(MARKUP));
    return new Plot(MARKUP, MARKUP, x, linear(MARKUP), List.of(curve(MARKUP, 0, 1)));
  }

  static Plot categories(String... names) {
    List<Point> points =
        IntStream.range(0, names.length)
            .mapToObj(at -> new Point(Range.of(at), around(40 + at * 37 % 50, 0.1), Mark.FINE))
            .toList();
    Axis x = new Axis("Leader", Scale.LINEAR, List.of(names));
    return plot(x, linear("p50 latency (ms)"), new Curve("switches", Stroke.MEASURED, points));
  }

  static String[] numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(each -> prefix + each).toArray(String[]::new);
  }

  static Plot plot(Axis x, Axis y, Curve... curves) {
    return new Plot("A title", "", x, y, List.of(curves));
  }

  static Axis linear(String title) {
    return new Axis(title, Scale.LINEAR, List.of());
  }

  static Axis log(String title) {
    return new Axis(title, Scale.LOG, List.of());
  }

  /** The numbers are x and y in turn. */
  static Curve curve(String name, double... numbers) {
    List<Point> points = new ArrayList<>();
    for (int at = 0; at < numbers.length; at += 2) {
      points.add(new Point(Range.of(numbers[at]), Range.of(numbers[at + 1]), Mark.FINE));
    }
    return new Curve(name, Stroke.MEASURED, points);
  }

  private static Range around(double value, double spread) {
    return new Range(value, value * (1 - spread), value * (1 + spread));
  }
}
