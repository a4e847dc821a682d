package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts steps into sentences. */
final class Narration {
  /** Precedes a fault's description when it ends. */
  static final String OVER = "over: ";

  private static final int CLAUSES_MAX = 6;
  private static final int CONTENT_CHARS_MAX = 100;

  private final Suspects suspects;
  private final boolean hasStates;

  /** With states, the events of elections are left out, because they say the same. */
  Narration(Suspects suspects, boolean hasStates) {
    this.suspects = suspects;
    this.hasStates = hasStates;
  }

  Cause.Sentence sentence(CausalStep step) {
    return sentence(step, step.node(), step.repeats);
  }

  /** With the state in which the node takes the step, for a reader who has seen no other. */
  Cause.Sentence standingAlone(CausalStep step) {
    Occurrence state = step.first().state;
    boolean isKnown = state != null && step.first().kind() != Kind.STATE && !step.has(Kind.FAULT);
    String before = isKnown ? (step.roleBefore() + ", " + step.stateBefore()) : "";
    before = before.replaceAll("^, |, $", "");
    return sentence(step, step.node() + (before.isEmpty() ? "" : " (" + before + ")"), 0);
  }

  /** With members' names for their numbers. */
  String named(String text) {
    return Words.ofStep(text, suspects.members());
  }

  private Cause.Sentence sentence(CausalStep step, String who, int repeats) {
    List<List<Occurrence>> all = actions(step);
    List<List<Occurrence>> told = all.size() <= CLAUSES_MAX ? all : chief(all);
    String text = step.node().isEmpty() ? ofFabric(step.first().event) : ofNode(step, who, told);
    if (told.size() < all.size()) {
      text += " (" + (all.size() - told.size()) + " more actions not shown)";
    }
    if (repeats > 0) {
      text += "; this happens " + (repeats + 1) + " more times";
    }
    List<Integer> events =
        Stream.concat(Stream.of(step.first()), told.stream().flatMap(List::stream))
            .map(each -> each.position)
            .distinct()
            .toList();
    return new Cause.Sentence(step.timeNs(), named(text) + ".", events);
  }

  private static String ofFabric(TraceEvent event) {
    String text = text(event);
    return switch (event.kind()) {
      case FAULT ->
          text.startsWith(OVER)
              ? "A fault ends: " + text.substring(OVER.length())
              : "Fault: " + text;
      case CONFIGURATION -> "Change of the group, " + text;
      default -> text;
    };
  }

  private String ofNode(CausalStep step, String who, List<List<Occurrence>> actions) {
    Occurrence first = step.first();
    List<String> clauses = new ArrayList<>();
    String lastFate = "";
    for (List<Occurrence> action : actions) {
      String clause = clause(action);
      if (action.getFirst().kind() == Kind.NOTE
          && !clauses.isEmpty()
          && clause.equals(clauses.getLast())) {
        continue; // Only the ballot has changed.
      }
      if (step.has(Kind.FAULT) && action.getFirst().kind() == Kind.STATE) {
        clause = clause.replaceFirst("^stays ", "is ");
      }
      int at = action.getFirst().kind() == Kind.SEND ? clause.lastIndexOf(" to all (") : -1;
      String fate = at < 0 ? lastFate : clause.substring(at);
      clauses.add(
          at >= 0 && fate.equals(lastFate) ? clause.substring(0, at) + " likewise" : clause);
      lastFate = fate;
    }
    String does = Words.list(clauses);
    boolean atClient = List.of(Kind.REQUEST, Kind.RETRY, Kind.REPLY).contains(first.kind());
    if (atClient) {
      return atClient(first.event) + (does.isEmpty() ? "" : "; " + step.node() + " " + does);
    }
    if (first.kind() == Kind.RECEIVE) {
      return who + " receives " + arrival(first) + (does.isEmpty() ? "" : "; it " + does);
    }
    return (first.kind() == Kind.TIMER ? "On a timer, " : "")
        + who
        + " "
        + (does.isEmpty() ? text(first.event) : does);
  }

  /** The step's actions; a message to several receivers is one. */
  private List<List<Occurrence>> actions(CausalStep step) {
    Map<String, List<Occurrence>> actions = new LinkedHashMap<>();
    Occurrence state = chiefState(step);
    for (Occurrence each : step.events) {
      boolean isTold =
          switch (each.kind()) {
            case RECEIVE, DROP, TIMER, REQUEST, RETRY, REPLY -> false;
            case ELECTION, NOTE -> !hasStates || each.event.ballot().isEmpty();
            case STATE -> each.equals(state);
            case SEND, CHOSEN, DELIVERED, FAULT, CONFIGURATION, DISK -> true;
          };
      if (isTold) {
        String key = each.kind() == Kind.SEND ? each.event.text() : "#" + each.position;
        actions.computeIfAbsent(key, _ -> new ArrayList<>()).add(each);
      }
    }
    return List.copyOf(actions.values());
  }

  /** The step's last change of role or, if it has none or is a start, its last state. */
  private static @Nullable Occurrence chiefState(CausalStep step) {
    List<Occurrence> states =
        step.events.reversed().stream().filter(each -> each.kind() == Kind.STATE).toList();
    return states.stream()
        .filter(each -> each.changesRole() && !step.has(Kind.FAULT))
        .findFirst()
        .orElse(states.isEmpty() ? null : states.getFirst());
  }

  /** Keeps the last action and state, those about the suspects, and the first of each type. */
  private List<List<Occurrence>> chief(List<List<Occurrence>> all) {
    List<Occurrence> heads = all.stream().map(List::getFirst).toList();
    Set<String> types = new LinkedHashSet<>();
    List<Occurrence> kept =
        Stream.of(
                Stream.of(heads.getLast()),
                heads.reversed().stream().filter(each -> each.kind() == Kind.STATE).limit(1),
                heads.stream().filter(Occurrence::notesAnotherState),
                heads.stream().filter(suspects::touches),
                heads.stream()
                    .filter(each -> each.kind() != Kind.STATE)
                    .filter(each -> types.add(each.kind() + each.type())))
            .flatMap(each -> each)
            .distinct()
            .limit(CLAUSES_MAX)
            .toList();
    return all.stream().filter(action -> kept.contains(action.getFirst())).toList();
  }

  private String clause(List<Occurrence> action) {
    Occurrence head = action.getFirst();
    TraceEvent event = head.event;
    String text = text(event);
    return switch (event.kind()) {
      case SEND ->
          "sends "
              + text
              + " to "
              + Words.list(action.stream().map(this::receiver).distinct().toList());
      case CHOSEN -> "completes the quorum that chooses slot " + event.slot() + inBallot(event);
      case DELIVERED -> delivery(event);
      case STATE -> state(head);
      case DISK ->
          text.replaceFirst("^synced", "syncs").replaceFirst("^syncs, except", "syncs all but");
      case FAULT -> fault(text);
      case CONFIGURATION ->
          "notes: " + text + (event.slot() < 0 ? "" : " from slot " + event.slot());
      case ELECTION -> text + inBallot(event);
      default -> text;
    };
  }

  private static String inBallot(TraceEvent event) {
    return event.ballot().isEmpty() ? "" : " in ballot " + event.ballot();
  }

  private static String fault(String text) {
    return switch (text) {
      case "crashed" -> "crashes";
      case "restarted" -> "restarts";
      case String _ when text.startsWith("starts again, ") ->
          text.replace("starts again,", "begins");
      case "paused" -> "is paused";
      case "resumed" -> "resumes";
      case String _ when text.startsWith(OVER) ->
          "no longer has the fault " + text.substring(OVER.length());
      case String _ when text.matches("(?s)(starts|has|cannot) .*") -> text;
      default -> "has a fault: " + text;
    };
  }

  static String state(Occurrence change) {
    TraceEvent.Detail detail = change.event.detail();
    if (detail.role().isEmpty()) {
      return "is in state (" + detail.state() + ")";
    }
    String verb =
        change.formerRole.isEmpty() ? "is " : change.changesRole() ? "becomes " : "stays ";
    return verb + roleAndState(detail);
  }

  private static String roleAndState(TraceEvent.Detail detail) {
    return (detail.role() + (detail.state().isEmpty() ? "" : " (" + detail.state() + ")")).strip();
  }

  static String delivery(TraceEvent event) {
    String text = text(event);
    String prefix = "delivered: ";
    if (text.startsWith("installed")) {
      return text.replace(
          "installed a snapshot;", "installs a snapshot and skips to slot " + event.slot() + ";");
    }
    if (!text.startsWith(prefix)) {
      return text;
    }
    String outcome = text.substring(prefix.length());
    String request = event.requestName();
    String value = request.isEmpty() ? outcome : request;
    boolean isPlain = request.isEmpty() || outcome.equals("executed");
    return "delivers slot " + event.slot() + " = " + value + (isPlain ? "" : " as " + outcome);
  }

  /** A message's receiver, and what became of the message if it did not simply arrive. */
  private String receiver(Occurrence send) {
    boolean toAll = send.event.peer().isEmpty();
    Set<String> reached = new TreeSet<>();
    Set<String> losses = new TreeSet<>();
    for (Occurrence hop : send.hops) {
      if (hop.kind() == Kind.DROP || hop.isIgnored) {
        losses.add(hop.isIgnored ? hop.node() + " is down" : hop.mishap());
      } else if (hop.isArrival()) {
        reached.add(hop.node());
      }
    }
    boolean isPending =
        send.event.timeNs() == suspects.timeNs() || send.event.peer().equals(send.node());
    String fate = "";
    if (reached.isEmpty() && !losses.isEmpty()) {
      fate = "lost: " + String.join(", ", losses);
    } else if (reached.isEmpty() && !isPending) {
      fate = "not received by the end";
    } else if (toAll && !isPending && reached.size() < suspects.members().size() - 1) {
      fate =
          "reaches only "
              + String.join(", ", reached)
              + (losses.isEmpty() ? "" : "; " + String.join(", ", losses));
    }
    return (toAll ? "all" : send.event.peer()) + (fate.isEmpty() ? "" : " (" + fate + ")");
  }

  private static String arrival(Occurrence frame) {
    String mishap = frame.mishap().isEmpty() ? "" : " (" + frame.mishap() + ")";
    if (frame.origin != null) {
      return text(frame.origin.event) + " from " + frame.sender() + mishap;
    }
    TraceEvent event = frame.event;
    if (!event.requestName().isEmpty()) {
      return frame.type() + " [" + event.requestName() + "]" + mishap;
    }
    String slot = event.slot() == TraceEvent.NO_SLOT ? "" : " for slot " + event.slot();
    return event.text() + slot + inBallot(event) + " from " + frame.sender();
  }

  static String atClient(TraceEvent event) {
    String name = event.requestName();
    String rest = content(event);
    if (isOfNode(event)) {
      String verb = event.kind() == Kind.REPLY ? " " : " sends ";
      return "At "
          + event.node()
          + ", "
          + name
          + verb
          + rest
          + (event.kind() == Kind.RETRY ? " again" : "");
    }
    return switch (event.kind()) {
      case REQUEST -> "A client sends request " + name + ": " + rest;
      case RETRY -> "The client sends request " + name + " again";
      default -> "The client gets the answer to " + name + ": " + rest;
    };
  }

  /** The clients of a node do not number their requests. */
  static boolean isOfNode(TraceEvent request) {
    return request.text().startsWith("client ");
  }

  /** The command or answer in a client's event. */
  private static String content(TraceEvent event) {
    String[] words = event.text().split(" ", 3);
    String content = words.length < 3 ? "" : words[2];
    return content.length() > CONTENT_CHARS_MAX
        ? content.substring(0, CONTENT_CHARS_MAX) + "..."
        : content;
  }

  /** The members' roles and progress at the failure. */
  static String members(EventGraph graph, List<String> members) {
    List<String> each = new ArrayList<>();
    for (String member : members) {
      Occurrence state = graph.states().get(member);
      Long next = graph.nextSlots().get(member);
      if (graph.down().contains(member)) {
        each.add(member + " is down");
      } else if (state != null || next != null) {
        each.add(
            member
                + (state == null ? "" : " is " + roleAndState(state.event.detail()))
                + (state == null || next == null ? "" : " and")
                + (next == null ? "" : " delivers slot " + next + " next"));
      }
    }
    return Words.ofStep(String.join("; ", each), members);
  }

  private static String text(TraceEvent event) {
    return Suspects.GROUP.matcher(event.text()).replaceFirst("");
  }
}
