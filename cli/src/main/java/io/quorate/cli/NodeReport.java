package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.report.Document;
import io.quorate.node.Backup;
import io.quorate.node.GroupOnDisk;
import io.quorate.node.GroupReport;
import io.quorate.node.GroupStatus;
import io.quorate.node.NewGroup;
import io.quorate.node.RunningGroup;
import io.quorate.store.transfer.RevisionClock;
import io.quorate.store.transfer.StoreContents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What {@code quorate node} prints: labelled lines, and the same facts as JSON. */
final class NodeReport implements Document {

  private final StringBuilder text = new StringBuilder();
  private final Map<String, @Nullable Object> json = new LinkedHashMap<>();
  private boolean hasProblem;

  static NodeReport running(int node, List<RunningGroup> groups) {
    NodeReport report = new NodeReport().line("node", node + ", running").put("node", node);
    return report.put("running", true).groups(groups.stream().map(NodeReport::group).toList());
  }

  static NodeReport notRunning(int node, List<GroupOnDisk> groups) {
    NodeReport report =
        new NodeReport().line("node", node + ", not running; this is what its files hold");
    return report
        .put("node", node)
        .put("running", false)
        .groups(groups.stream().map(NodeReport::group).toList());
  }

  static NodeReport stored(int node, List<GroupOnDisk> groups) {
    return new NodeReport()
        .fact("node", "node", node)
        .groups(groups.stream().map(NodeReport::group).toList());
  }

  static NodeReport verified(Backup backup) {
    return new NodeReport()
        .fact("group", "group", backup.group())
        .fact("cluster", "clusterId", hex(backup.clusterId()))
        .fact("slot", "slot", backup.slot())
        .line("size", SizeUnits.format(backup.bytes()))
        .put("bytes", backup.bytes())
        .fact("checksum", "checksum", hex(backup.checksum()));
  }

  static NodeReport restored(NewGroup group, List<Integer> nodes, boolean isFirst) {
    return founded(group).next(group, group.token(), nodes, isFirst);
  }

  /** Adds a store that was restored or imported at some nodes. */
  NodeReport founded(StoreContents.Founded store, List<Integer> nodes, boolean isFirst) {
    return begun(store)
        .fact("founders", "founders", store.group().founders())
        .next(store.group(), store.token(), nodes, isFirst);
  }

  /** Adds the revision and the cluster id of such a store. */
  NodeReport begun(StoreContents.Founded store) {
    NodeReport report = fact("revision", "revision", store.revision());
    if (store.revision() >= RevisionClock.SMALL_MAX) {
      report =
          report.line(
              "WARNING",
              "revisions have 16 digits, which some clients round; the old ones were large already, or this machine's clock is far behind");
    }
    return report.fact("cluster", "clusterId", hex(store.group().clusterId()));
  }

  private NodeReport next(NewGroup group, String token, List<Integer> nodes, boolean isFirst) {
    NodeReport report = fact("restored", "restored", nodes).fact("token", "token", token);
    List<Integer> others = group.founders().stream().filter(id -> !nodes.contains(id)).toList();
    return report.line(
        "next",
        isFirst && !others.isEmpty()
            ? "restore the same backup at the nodes %s with --token %s".formatted(others, token)
            : "start the founders");
  }

  static NodeReport recovered(NewGroup group) {
    return founded(group)
        .line(
            "WARNING",
            "writes that this member had not stored are lost, even if they were answered")
        .line("next", "start this node; erase the group at the other nodes before you add them");
  }

  private static NodeReport founded(NewGroup group) {
    String before = hex(group.source().clusterId());
    return new NodeReport()
        .fact("group", "group", group.source().group())
        .line("cluster", hex(group.clusterId()) + ", was " + before)
        .put("clusterId", hex(group.clusterId()))
        .put("formerClusterId", before)
        .fact("slot", "slot", group.source().slot())
        .fact("founders", "founders", group.founders());
  }

  private static NodeReport group(GroupOnDisk group) {
    NodeReport report = new NodeReport().fact("group", "name", group.name());
    if (group.problem().isEmpty()) {
      report
          .fact("cluster", "clusterId", hex(group.clusterId()))
          .fact("format", "format", group.format())
          .fact("members", "members", group.members())
          .line(
              "slots",
              "%s in the snapshot, %s applied, %s more voted for"
                  .formatted(group.snapshotSlot(), group.appliedSlot(), group.votedSlots()))
          .put("snapshotSlot", group.snapshotSlot())
          .put("appliedSlot", group.appliedSlot())
          .put("votedSlots", group.votedSlots())
          .sizes(group.logBytes(), group.snapshotBytes());
    }
    return report.problem(group.problem());
  }

  private static NodeReport group(RunningGroup group) {
    GroupStatus status = group.status();
    NodeReport report =
        new NodeReport()
            .fact("group", "name", group.name())
            .line("leader", status.leader() == 0 ? "none" : status.leader())
            .put("leader", status.leader())
            .fact("format", "format", status.format());
    group.report().ifPresent(report::details);
    Optional<String> silence =
        group.report().isEmpty()
            ? Optional.of("the member is not running yet, or was stopped")
            : Optional.empty();
    return report.problem(status.problem().or(() -> silence));
  }

  private void details(GroupReport report) {
    fact("cluster", "clusterId", hex(report.clusterId()));
    fact("ballot", "ballot", report.ballot().toString());
    line("slots", "%s chosen, %s applied".formatted(report.chosenSlot(), report.appliedSlot()));
    put("chosenSlot", report.chosenSlot()).put("appliedSlot", report.appliedSlot());
    sizes(report.logBytes(), report.snapshotBytes());
    put("members", report.members().stream().map(this::member).toList());
  }

  private Map<String, @Nullable Object> member(GroupReport.Member member) {
    String address = member.address().map(Object::toString).orElse(null);
    Long progress = member.progress().isPresent() ? member.progress().getAsLong() : null;
    List<String> parts = new ArrayList<>(List.of(word(member.role())));
    parts.add(address == null ? "no known address" : address);
    parts.add(progress == null ? "progress unknown" : "at slot " + progress);
    if (!member.connected()) {
      parts.add("not connected");
    }
    if (member.comparison() == GroupReport.Comparison.DIFFERENT) {
      parts.add("its state differs");
    }
    line("member", member.id() + ": " + String.join(", ", parts));
    return new NodeReport()
        .put("id", member.id())
        .put("address", address)
        .put("role", word(member.role()))
        .put("connected", member.connected())
        .put("progress", progress)
        .put("comparison", word(member.comparison()))
        .json;
  }

  private void sizes(long logBytes, long snapshotBytes) {
    line(
        "disk",
        "log %s, snapshot %s"
            .formatted(SizeUnits.format(logBytes), SizeUnits.format(snapshotBytes)));
    put("logBytes", logBytes).put("snapshotBytes", snapshotBytes);
  }

  private NodeReport problem(Optional<String> problem) {
    hasProblem = problem.isPresent();
    return line("problem", problem.orElse("none")).put("problem", problem.orElse(null));
  }

  private NodeReport groups(List<NodeReport> groups) {
    groups.forEach(group -> text.append('\n').append(group.text));
    hasProblem = groups.stream().anyMatch(NodeReport::hasProblem);
    return put("groups", groups.stream().map(group -> group.json).toList());
  }

  NodeReport fact(String label, String key, Object value) {
    return line(label, value).put(key, value);
  }

  NodeReport line(String label, Object value) {
    text.append("%-9s %s\n".formatted(label, Printable.line(value.toString())));
    return this;
  }

  NodeReport put(String key, @Nullable Object value) {
    json.put(key, value);
    return this;
  }

  private static String hex(int id) {
    return String.format(Locale.ROOT, "%08x", id);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  boolean hasProblem() {
    return hasProblem;
  }

  @Override
  public String text() {
    return text.toString();
  }

  @Override
  public String json() {
    return JsonText.write(json) + "\n";
  }
}
