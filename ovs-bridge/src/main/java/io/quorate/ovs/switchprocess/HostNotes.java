package io.quorate.ovs.switchprocess;

import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * What one switch has noted about a service's hosts and packets, in all lives of its process.
 *
 * @param events oldest first; of many, the first of each kind and host and the latest
 * @param counts of lost packets and of differing replies, by the meaning of their reason
 */
public record HostNotes(List<Event> events, Map<String, Long> counts) {

  public static final HostNotes NONE = new HostNotes(List.of(), Map.of());

  /** The notes must fit one answer of the control socket. */
  private static final int EVENTS_MAX = 100;

  private static final int TEXT_CHARS_MAX = 240;
  private static final int DUMPS_MAX = 8;

  /** These events end with the path of a log, so they may be longer, and fewer are kept. */
  private static final Set<HostEvent.Kind> NAME_REQUESTS =
      EnumSet.of(HostEvent.Kind.FATAL, HostEvent.Kind.SKIPPED);

  private static final int REQUEST_CHARS_MAX = 1_000;
  private static final int REQUESTS_MAX = 4;

  private static final String DIFFERING = ProgramCounters.Reason.DIFFERING_REPLIES.meaning();

  /** A {@link HostEvent} at a time of the machine's monotonic clock. */
  public record Event(
      long timeNs, HostEvent.Kind kind, String host, String text, List<String> dump) {

    public Event {
      dump = Objects.requireNonNullElse(dump, List.of()); // Older files lack it.
    }

    public Event(long timeNs, HostEvent.Kind kind, String host, String text) {
      this(timeNs, kind, host, text, List.of());
    }

    /** True if it is a violation, unless a fault explains it. */
    public boolean isFinding() {
      return switch (kind) {
        case CONTRADICTED, UNPROVEN, SPLIT, RESTARTED -> true;
        case IN_DOUBT,
            KEPT_OUT,
            UNCHECKED,
            LOG_FULL,
            OTHER_PORT,
            VARIED,
            SILENT,
            MISSED,
            NEEDS_HELP,
            OPTION_DIFFERS,
            NO_SOCKET,
            DROPPED_DATAGRAM,
            UNCOVERED_CALL,
            FATAL,
            SKIPPED,
            DISK_FULL,
            RENEWED,
            SAVED,
            BACK,
            VIEW ->
            false;
      };
    }

    private boolean isFailedSave() {
      return kind == HostEvent.Kind.NEEDS_HELP && text.startsWith(host + " cannot be saved");
    }

    public boolean isTrouble() {
      return kind != HostEvent.Kind.SAVED
          && kind != HostEvent.Kind.RENEWED
          && kind != HostEvent.Kind.BACK
          && kind != HostEvent.Kind.VIEW;
    }
  }

  public HostNotes {
    events = List.copyOf(events);
    counts = Collections.unmodifiableMap(new TreeMap<>(counts));
  }

  static boolean isKept(ProgramCounters.Reason reason) {
    return reason.isLoss() || reason.meaning().equals(DIFFERING);
  }

  HostNotes with(long timeNs, HostEvent event) {
    String text = event.text();
    int charsMax = NAME_REQUESTS.contains(event.kind()) ? REQUEST_CHARS_MAX : TEXT_CHARS_MAX;
    text = text.length() > charsMax ? text.substring(0, charsMax) + "..." : text;
    List<Event> all = new ArrayList<>(events);
    all.add(new Event(timeNs, event.kind(), event.host(), text, event.dump()));
    List<Event> dumps = all.stream().filter(each -> !each.dump().isEmpty()).toList();
    if (dumps.size() > DUMPS_MAX) {
      Event oldest = dumps.getFirst();
      all.set(
          all.indexOf(oldest),
          new Event(oldest.timeNs(), oldest.kind(), oldest.host(), oldest.text()));
    }
    List<Event> alike = all.stream().filter(each -> each.kind() == event.kind()).toList();
    if (NAME_REQUESTS.contains(event.kind()) && alike.size() > REQUESTS_MAX) {
      all.remove(alike.getFirst());
    }
    if (all.size() > EVENTS_MAX) {
      all.remove(leastNeeded(all));
    }
    return new HostNotes(all, counts);
  }

  /** The oldest repetition, or else the oldest event that no verdict depends on. */
  private static Event leastNeeded(List<Event> all) {
    Set<String> seen = new HashSet<>();
    for (Event each : all) {
      if (!seen.add(each.kind() + " " + each.host()) && !NAME_REQUESTS.contains(each.kind())) {
        return each;
      }
    }
    return all.stream().filter(each -> !each.isFinding()).findFirst().orElse(all.getLast());
  }

  /** For a status that names the present fatal request itself. */
  public HostNotes withoutFatal() {
    return new HostNotes(
        events.stream().filter(each -> each.kind() != HostEvent.Kind.FATAL).toList(), counts);
  }

  /** The same events on another clock. */
  public HostNotes retimed(LongUnaryOperator clock) {
    return new HostNotes(
        events.stream()
            .map(each ->
                new Event(
                    clock.applyAsLong(each.timeNs()),
                    each.kind(),
                    each.host(),
                    each.text(),
                    each.dump()))
            .toList(),
        counts);
  }

  /** Adds the counts of the other notes to these, and merges the events. */
  public HostNotes plus(HostNotes other) {
    Map<String, Long> sum = new TreeMap<>(counts);
    other.counts.forEach((reason, count) -> sum.merge(reason, count, Long::sum));
    return new HostNotes(
        Stream.concat(events.stream(), other.events.stream())
            .sorted(Comparator.comparingLong(Event::timeNs))
            .toList(),
        sum);
  }

  /**
   * One line for each host that is or was out of step, with the gravest of its events, and one for
   * a failure that keeps the host from coming back; then one of each kind of event that is about
   * several hosts.
   */
  public List<String> describe(List<HostStatus> hosts) {
    List<String> lines = new ArrayList<>();
    for (HostStatus host : hosts) {
      describe(host, lines);
    }
    if (differing() > 0) {
      lines.add(ProgramCounters.counted(differing(), DIFFERING));
    }
    Set<HostEvent.Kind> told =
        EnumSet.of(HostEvent.Kind.DISK_FULL); // The status says if it still is.
    for (Event each : troubles("").toList()) {
      if (told.add(each.kind())) {
        boolean isLatestShown =
            each.kind() == HostEvent.Kind.LOG_FULL || NAME_REQUESTS.contains(each.kind());
        add(isLatestShown ? latest("", each.kind()).orElse(each) : each, lines);
      }
    }
    return lines;
  }

  private void describe(HostStatus host, List<String> lines) {
    Optional<Event> gravest =
        troubles(host.name())
            .filter(each -> each.kind() != HostEvent.Kind.KEPT_OUT && !each.isFailedSave())
            .min(Comparator.comparing(Event::kind));
    boolean counts = host.state() == HostStatus.State.IN_STEP;
    if (gravest.isPresent() || !(counts || host.state() == HostStatus.State.NOT_SERVED)) {
      String now = counts ? "in step again" : host.state().words();
      String why = host.reason().isEmpty() ? "" : " (" + host.reason() + ")";
      String before =
          gravest
              .map(Event::text)
              .filter(text -> why.isEmpty() || !text.endsWith(host.reason()))
              .map(text -> "; earlier: " + text)
              .orElse("");
      lines.add(host.name() + " is " + now + why + before);
    }
    if (!counts) {
      openFailure(host.name())
          .filter(each -> !gravest.equals(Optional.of(each)) && !each.isFailedSave())
          .ifPresent(each -> add(each, lines));
    }
    events.stream()
        .filter(each -> each.host().equals(host.name()))
        .filter(each -> each.isFailedSave() || each.kind() == HostEvent.Kind.SAVED)
        .reduce((_, later) -> later)
        .filter(Event::isTrouble)
        .ifPresent(each -> add(each, lines));
    if (host.state() == HostStatus.State.KEPT_OUT) {
      latest(host.name(), HostEvent.Kind.KEPT_OUT).ifPresent(each -> add(each, lines));
    }
  }

  private static void add(Event event, List<String> lines) {
    lines.add((event.kind() == HostEvent.Kind.FATAL ? "earlier: " : "") + event.text());
    event.dump().forEach(each -> lines.add("  " + each));
  }

  /** The latest failure of a command for the host, unless the host has come back since. */
  private Optional<Event> openFailure(String host) {
    return events.stream()
        .filter(each -> each.host().equals(host))
        .filter(
            each -> each.kind() == HostEvent.Kind.NEEDS_HELP || each.kind() == HostEvent.Kind.BACK)
        .reduce((_, later) -> later)
        .filter(Event::isTrouble);
  }

  private Optional<Event> latest(String host, HostEvent.Kind kind) {
    return troubles(host).filter(each -> each.kind() == kind).reduce((_, later) -> later);
  }

  private Stream<Event> troubles(String host) {
    return events.stream().filter(each -> each.host().equals(host) && each.isTrouble());
  }

  /** The requests that no majority of the hosts answered alike. */
  public long differing() {
    return counts.getOrDefault(DIFFERING, 0L);
  }

  public Map<String, Long> losses() {
    Map<String, Long> losses = new TreeMap<>(counts);
    losses.remove(DIFFERING);
    return losses;
  }

  /** One text for each reason, with its count. */
  public List<String> describeLosses() {
    return losses().entrySet().stream()
        .map(each -> ProgramCounters.counted(each.getValue(), each.getKey()))
        .toList();
  }
}
