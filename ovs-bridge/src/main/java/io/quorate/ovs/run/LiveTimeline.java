package io.quorate.ovs.run;

import io.quorate.check.history.Annotation;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.trace.TimelineWriter;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Detail;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.ovs.switchprocess.HostNotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the timeline of a live run. It merges the requests and faults of the histories into the
 * events that the replay of the recordings logs, and counts time from the start of the run.
 */
final class LiveTimeline implements TraceLog, AutoCloseable {

  /** A value of an attached client can be a whole datagram. */
  private static final int TEXT_CHARS_MAX = 2_000;

  private final TimelineWriter out;
  private final long originNs;
  private final List<TraceEvent> ofHistories = new ArrayList<>();

  /** Recordings begin before the run; of that time, only each member's last leader is kept. */
  private final Map<String, TraceEvent> initialLeaders = new LinkedHashMap<>();

  private int next;
  private long lastNs;

  /**
   * @param histories one for each service, with times from {@code originNs}
   * @param workload null unless the built-in clients recorded the histories
   */
  LiveTimeline(
      Path file,
      Fabric fabric,
      @Nullable Workload workload,
      List<History> histories,
      long originNs) {
    this.originNs = originNs;
    List<String> hosts =
        fabric.hosts().stream()
            .filter(each -> each.role() == Host.Role.CLIENT)
            .map(Host::name)
            .toList();
    for (int serviceIndex = 0; serviceIndex < histories.size(); serviceIndex++) {
      addRequests(histories.get(serviceIndex), serviceIndex, hosts, workload);
    }
    histories.getFirst().annotations().forEach(this::addFault);
    ofHistories.sort(Comparator.comparingLong(TraceEvent::timeNs));
    this.out = TimelineWriter.create(file);
  }

  /** Adds events with times from the start of the run; call it before the first {@link #log}. */
  void addHostEvents(List<HostNotes.Event> events) {
    Set<String> views = new LinkedHashSet<>(); // Every member reports each change of the view.
    for (HostNotes.Event each : events) {
      if (each.kind() == HostEvent.Kind.VIEW && !views.add(each.text())) {
        continue;
      }
      ofHistories.add(
          TraceEvent.at(Math.max(0, each.timeNs()), each.host(), Kind.NOTE, each.text()));
    }
    ofHistories.sort(Comparator.comparingLong(TraceEvent::timeNs));
  }

  private void addFault(Annotation mark) {
    String text = (mark.f().equals("stop") ? "ends: " : "begins: ") + mark.value();
    ofHistories.add(TraceEvent.at(Math.max(0, mark.timeNs()), "", Kind.FAULT, text));
  }

  /** Names the built-in clients' requests as the simulator does. */
  private void addRequests(
      History history, int serviceIndex, List<String> hosts, @Nullable Workload workload) {
    Map<Integer, Integer> counts = new HashMap<>();
    for (Event event : history.eventsWithClaims()) {
      boolean invokes = event.type() == EventType.INVOKE;
      int number = counts.merge(event.process(), invokes ? 1 : 0, Integer::sum);
      String host = "clients";
      int process = event.process();
      if (workload != null && process / workload.processesPerClient() < hosts.size()) {
        int each = workload.processesPerClient();
        host = hosts.get(process / each);
        process = serviceIndex * each + process % each;
      }
      String text = ClientProcesses.processName(host, process) + " " + number + " " + words(event);
      ofHistories.add(
          TraceEvent.at(event.timeNs(), host, invokes ? Kind.REQUEST : Kind.REPLY, text));
    }
  }

  private static String words(Event event) {
    return switch (event.type()) {
      case INVOKE ->
          Stream.of(
                  event.f().equals(OwnService.REQUEST) ? null : event.f(),
                  event.key(),
                  event.value())
              .filter(Objects::nonNull)
              .map(LiveTimeline::text)
              .collect(Collectors.joining(" "));
      case OK -> "ok " + text(event.value());
      case FAIL -> "failed: " + text(event.error());
      case INFO -> "given up: " + text(event.error());
    };
  }

  private static String text(@Nullable Object value) {
    String text = value instanceof String plain ? plain : Edn.print(value);
    return text.length() > TEXT_CHARS_MAX ? text.substring(0, TEXT_CHARS_MAX) + "..." : text;
  }

  @Override
  public boolean isOn() {
    return true;
  }

  @Override
  public void log(TraceEvent event) {
    long timeNs = event.timeNs() - originNs;
    if (timeNs >= 0 || event.isViolation()) {
      writeUpTo(timeNs);
      write(event, timeNs);
    } else if (event.kind() == Kind.ELECTION || event.kind() == Kind.NOTE) {
      String group = event.text().replaceFirst("[^(]*", "");
      initialLeaders.put(event.node() + group, event);
    }
  }

  private void writeUpTo(long timeNs) {
    initialLeaders.values().forEach(each -> write(each, 0));
    initialLeaders.clear();
    for (; next < ofHistories.size() && ofHistories.get(next).timeNs() <= timeNs; next++) {
      write(ofHistories.get(next), ofHistories.get(next).timeNs());
    }
  }

  private void write(TraceEvent event, long timeNs) {
    lastNs = Math.max(lastNs, timeNs);
    Detail detail = event.detail();
    long sentNs = detail.sentNs() < 0 ? -1 : Math.max(-1, detail.sentNs() - originNs);
    out.log(
        new TraceEvent(
            lastNs,
            event.node(),
            event.kind(),
            event.peer(),
            event.slot(),
            event.ballot(),
            event.text(),
            new Detail(sentNs, detail.from(), detail.to(), detail.request(), "", "")));
  }

  @Override
  public void close() {
    try (out) {
      writeUpTo(Long.MAX_VALUE);
    }
  }
}
