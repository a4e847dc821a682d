package io.quorate.fabric.cause;

import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An event of the timeline, linked to the other events of its message. */
final class Occurrence {
  private static final String WRITES = "writes ";

  final TraceEvent event;
  final int position;

  /** For a hop, the event that sent its message; null if the timeline has none. */
  @Nullable Occurrence origin;

  /** For a sent message, its arrivals and losses on all links. */
  final List<Occurrence> hops = new ArrayList<>(0);

  /** True for a frame that reached a node that was down. */
  boolean isIgnored;

  /** For a state event, the role before it; empty after a start. */
  String formerRole = "";

  /** The node's last state event up to this one, since it started. */
  @Nullable Occurrence state;

  /** True if a member without roles sends its clients' requests to itself. */
  boolean followsItself;

  Occurrence(TraceEvent event, int position) {
    this.event = event;
    this.position = position;
  }

  Kind kind() {
    return event.kind();
  }

  String node() {
    return event.node();
  }

  /** The first word of the text, which for a frame is its type. */
  String type() {
    String text = event.text();
    int end = 0;
    while (end < text.length() && " ,:([{".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return text.substring(0, end);
  }

  /** The message's own sender, or else the last node that forwarded it. */
  String sender() {
    return event.detail().from().isEmpty() ? event.peer() : event.detail().from();
  }

  List<String> requests() {
    String names = event.requestName();
    return names.isEmpty() ? List.of() : List.of(names.split(", "));
  }

  /** True for a frame that reaches its receiver, and is not just forwarded. */
  boolean isArrival() {
    String to = event.detail().to();
    String text = event.text();
    return kind() == Kind.RECEIVE
        && (to.isEmpty()
            ? !text.contains(" for ") || text.contains(" for the leader")
            : to.equals(node()));
  }

  /** True if the node itself takes part in the event. */
  boolean isLocal() {
    return kind() != Kind.DROP && (kind() != Kind.RECEIVE || (isArrival() && !isIgnored));
  }

  /** Why a frame was lost or how it was altered; empty if neither. */
  String mishap() {
    int at = event.text().lastIndexOf(TraceEvent.REASON);
    String rest = at < 0 ? "" : event.text().substring(at + TraceEvent.REASON.length());
    rest = rest.endsWith(")") ? Suspects.GROUP.matcher(rest).replaceFirst("") : rest;
    return kind() == Kind.DROP || rest.endsWith(" by a fault") ? rest : "";
  }

  /** True if the slot is only a bound, as in a heartbeat's "chosen below slot 7". */
  boolean hasSlotAsBound() {
    String text = (origin == null ? this : origin).event.text();
    return Stream.of("below", "before", "from")
        .anyMatch(word -> text.contains(word + " slot " + event.slot()));
  }

  /** The whole text of a frame's message, which only its departure has. */
  String label() {
    return Suspects.GROUP.matcher((origin == null ? this : origin).event.text()).replaceFirst("");
  }

  String time() {
    return Words.seconds(event.timeNs());
  }

  boolean sends(EtherType message) {
    return kind() == Kind.SEND && type().equals(message.name());
  }

  /** True for a message that a running node receives. */
  boolean reaches(String node) {
    return isArrival() && !isIgnored && node().equals(node);
  }

  boolean reaches(String node, EtherType message) {
    return reaches(node) && type().equals(message.name());
  }

  boolean writes(RecordedLabels.Stored kind) {
    return isWrite() && kind.is(record());
  }

  /** True for what a member finds on its disk after a restart. */
  boolean readsItsDisk() {
    return kind() == Kind.DISK && event.text().startsWith(RecordedLabels.FINDS);
  }

  boolean reliesOnLease() {
    return event.text().startsWith(PaxosLabels.BY_LEASE);
  }

  boolean notesAnotherState() {
    return kind() == Kind.NOTE && event.text().startsWith(RecordedLabels.DIFFERS);
  }

  boolean isSync() {
    return kind() == Kind.DISK && event.text().startsWith("synced");
  }

  boolean isWrite() {
    return kind() == Kind.DISK && event.text().startsWith(WRITES);
  }

  /** What a write stores. */
  String record() {
    return Suspects.GROUP.matcher(event.text().substring(WRITES.length())).replaceFirst("");
  }

  /** True if the node starts again or installs a snapshot. */
  boolean replacesState() {
    return kind() == Kind.DELIVERED ? type().equals("installed") : restarts();
  }

  /** How and when its state was replaced, as a predicate after a space. */
  String replacement() {
    return (kind() == Kind.DELIVERED ? " installed a snapshot at " : " restarted at ") + time();
  }

  boolean restarts() {
    return kind() == Kind.FAULT && type().matches("starts|restarted|reboot");
  }

  boolean becomes(String role) {
    return kind() == Kind.STATE && changesRole() && event.detail().role().equalsIgnoreCase(role);
  }

  boolean changesRole() {
    return kind() == Kind.STATE
        ? !formerRole.isEmpty() && !formerRole.equals(event.detail().role())
        : kind() == Kind.ELECTION || followsItself;
  }
}
