package io.quorate.cli;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.trace.PerfettoWriter;
import io.quorate.fabric.trace.Timeline;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.trace.TimelineFilter;
import io.quorate.fabric.trace.TimelineStyle;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.RebuiltTimeline;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code quorate trace}: a run's timeline, drawn. */
@Command(
    name = "trace",
    description = {"The first line is a legend; docs/test/trace.md explains the marks."},
    footer = {
      "  ./quorate trace runs/wan-three-1 --slot 17",
      "  ./quorate trace runs/wan-three-1 --node S1,S2 --from 1s --to 1.2s",
      "  ./quorate trace runs/wan-three-1 --kind fault,election",
      "  ./quorate trace runs/wan-three-1 --request 'c1.0 17'",
      "  ./quorate trace runs/wan-three-1 --perfetto trace.json",
      "  ./quorate trace runs/wan-three-1 --width 160 | less"
    })
final class TraceVerb implements Callable<Integer> {

  /** The timeline of a node trial's run that e45452b7 saved. */
  static final String TEXT_TIMELINE = "timeline.txt";

  private static final String NO_EVENTS =
      "the run has no events: it had no faults, and no Paxos messages or requests";

  private static final int WIDTH_MIN = 60;
  private static final int WIDTH_MAX = 10_000;

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "A run directory.")
  private Path run = Path.of("");

  @Option(
      names = "--slot",
      paramLabel = "A[..B]",
      converter = SlotsConverter.class,
      description = "Show only events about these slots.")
  private Slots slots = new Slots(TimelineFilter.ALL_SLOTS, Long.MAX_VALUE);

  @Option(
      names = "--node",
      paramLabel = "NAME",
      split = ",",
      description = "Show only events at these nodes, and frames from or to them.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      converter = KindConverter.class,
      description = "Show only events of these kinds, such as fault, election or drop.")
  private List<Kind> kinds = new ArrayList<>();

  @Option(
      names = "--request",
      paramLabel = "NAME",
      split = ",",
      description =
          "Show only events about these requests, such as 'c1.0 17', or about all of a client"
              + " process, such as c1.0.")
  private List<String> requests = new ArrayList<>();

  @Option(
      names = "--perfetto",
      paramLabel = "FILE",
      description = "Write the events as Trace Event JSON for Perfetto instead of drawing them.")
  private @Nullable Path perfetto;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Show only events at or after this time of the run.")
  private long fromNs;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Show only events up to this time of the run.")
  private long toNs = Long.MAX_VALUE;

  @Option(
      names = "--width",
      paramLabel = "N",
      description = "Maximum line width. Default: the terminal's width, or 120.")
  private int width;

  @Option(
      names = "--ascii",
      description = "Draw with ASCII only. Default: only if the output encoding requires it.")
  private boolean ascii;

  @Option(
      names = "--sends",
      hidden = true,
      description = "Also show frames as they are sent, if the timeline records that.")
  private boolean sends;

  TraceVerb(Console console) {
    this.console = console;
  }

  record Slots(long min, long max) {}

  @Override
  public Integer call() {
    List<String> columns = columns(fabric());
    checkNodes(columns);
    int columnsWide = width == 0 ? Math.max(WIDTH_MIN, console.columns()) : checkedWidth();
    Path timeline = TimelineFile.in(run);
    if (Files.exists(timeline) || !LiveRunDirectory.isOne(run)) {
      show(timeline, columns, columnsWide);
    } else {
      RebuiltTimeline.read(run, rebuilt -> show(rebuilt, columns, columnsWide));
    }
    return ExitCode.FINE;
  }

  private Fabric fabric() {
    if (Files.exists(run.resolve(TEXT_TIMELINE)) && !Files.exists(TimelineFile.in(run))) {
      throw BadFile.whole(
          run.toString(), "has its timeline only as text", "read " + run.resolve(TEXT_TIMELINE));
    }
    return LiveRunDirectory.isOne(run) ? LiveRunDirectory.fabric(run) : RunDirectory.fabric(run);
  }

  private void show(Path timeline, List<String> columns, int columnsWide) {
    if (perfetto == null) {
      draw(timeline, columns, columnsWide);
    } else {
      export(timeline, columns, perfetto);
    }
  }

  private TimelineFilter filter(long firstNs, long lastNs) {
    return new TimelineFilter(
        nodes, slots.min(), slots.max(), firstNs, lastNs, sends || kinds.contains(Kind.SEND));
  }

  private boolean isNamed(TraceEvent event) {
    return (kinds.isEmpty() || kinds.contains(event.kind()))
        && (requests.isEmpty() || concernsRequests(event));
  }

  private boolean concernsRequests(TraceEvent event) {
    return Stream.of(event.requestName().split(", ", -1))
        .anyMatch(name -> requests.stream().anyMatch(each -> (name + " ").startsWith(each + " ")));
  }

  private void draw(Path timeline, List<String> columns, int columnsWide) {
    boolean plain = ascii || !console.out().canShow(TimelineStyle.UNICODE.legend());
    TimelineStyle style = plain ? TimelineStyle.ASCII : TimelineStyle.UNICODE;
    // Not closed, so that an error discards buffered output.
    Writer out = new BufferedWriter(console.out());
    try {
      out.append(style.legend(columnsWide)).append("\n\n");
      if (Timeline.show(
              timeline, filter(fromNs, toNs), this::isNamed, columns, columnsWide, style, out)
          == 0) {
        out.append(TimelineFile.isEmpty(timeline) ? NO_EVENTS : "no events match").append('\n');
      }
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void export(Path timeline, List<String> columns, Path file) {
    ResultFile.requireReplaceable(
        "--perfetto", file, "a trace", start -> start.startsWith(PerfettoWriter.START));
    TimelineFilter always = filter(0, Long.MAX_VALUE);
    long[] count = new long[1];
    try {
      AtomicFile.write(
          file,
          out ->
              count[0] =
                  PerfettoWriter.write(
                      timeline,
                      event -> always.shows(event) && isNamed(event),
                      fromNs,
                      toNs,
                      columns,
                      out));
    } catch (UncheckedIOException e) {
      throw BadFile.whole(
          "--perfetto " + file,
          "cannot be written: " + FileErrors.of(file, Objects.requireNonNull(e.getCause())),
          "name a file in a writable directory");
    }
    console
        .out()
        .print(
            "wrote %s with %s; open it at https://ui.perfetto.dev\n"
                .formatted(file, Line.counted(count[0], "event")));
  }

  /** Clients left, services right, as frames go. */
  private static List<String> columns(Fabric fabric) {
    List<String> columns = new ArrayList<>();
    addHosts(fabric, Host.Role.CLIENT, columns);
    fabric.switches().stream().map(Switch::name).forEach(columns::add);
    addHosts(fabric, Host.Role.SERVICE, columns);
    return columns;
  }

  private static void addHosts(Fabric fabric, Host.Role role, List<String> columns) {
    fabric.hosts().stream()
        .filter(host -> host.role() == role)
        .map(Host::name)
        .forEach(columns::add);
  }

  private void checkNodes(List<String> known) {
    for (String node : nodes) {
      if (!known.contains(node)) {
        throw BadFile.whole(
            run.toString(), "has no node " + node, Nearest.advice(node, known, "its nodes are"));
      }
    }
  }

  private int checkedWidth() {
    if (width < WIDTH_MIN || width > WIDTH_MAX) {
      throw BadFile.whole(
          "--width " + width, "out of range", "write " + WIDTH_MIN + " to " + WIDTH_MAX);
    }
    return width;
  }

  static final class KindConverter implements ITypeConverter<Kind> {
    @Override
    public Kind convert(String text) {
      Kind kind = Kind.ofWord(text);
      if (kind == null) {
        List<String> words = Stream.of(Kind.values()).map(Kind::word).toList();
        throw new TypeConversionException(
            "'" + text + "' is not a kind of event; " + Nearest.advice(text, words, "choose from"));
      }
      return kind;
    }
  }

  /** Reads {@code A..B}, or {@code A} alone. */
  static final class SlotsConverter implements ITypeConverter<Slots> {

    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");

    @Override
    public Slots convert(String text) {
      Matcher matcher = TEXT.matcher(text.strip());
      if (!matcher.matches()) {
        throw new TypeConversionException("'" + text + "' is not a slot like 17, or 10..20");
      }
      long min = Long.parseLong(matcher.group(1));
      String last = matcher.group(2);
      long max = last == null ? min : Long.parseLong(last);
      if (max < min) {
        throw new TypeConversionException("'" + text + "' ends before it starts");
      }
      return new Slots(min, max);
    }
  }
}
