package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Ethernet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads lists of actions.
 *
 * @param names names of ports, hosts and types
 * @param writes reads those that write fields
 */
record ActionSyntax(Names names, WriteSyntax writes) {
  private static final Pattern CONJUNCTION =
      Pattern.compile("\\s*(\\w+)\\s*,\\s*(\\d+)\\s*/\\s*(\\d+)\\s*");
  private static final int CLAUSES_MAX = 64;

  /** For a flow. */
  static ActionSyntax of(Names names, Match match, MarkedActions anywhere) {
    return new ActionSyntax(names, new WriteSyntax(names, match, false, anywhere));
  }

  /** For buckets, and wherever frames may be of any kind. */
  static ActionSyntax ofAnyFrame(Names names) {
    MarkedActions unasked = new MarkedActions();
    return new ActionSyntax(names, new WriteSyntax(names, Match.ANY, true, unasked));
  }

  List<Action> read(String text) {
    return read(KeyValue.split(text));
  }

  List<Action> read(List<KeyValue> items) {
    List<Action> actions = new ArrayList<>();
    for (KeyValue item : items) {
      if (item.key().equalsIgnoreCase("drop") && !item.hasValue()) {
        if (items.size() > 1) {
          throw new FlowSyntaxException("'drop' cannot be combined with other actions");
        }
        return List.of();
      }
      readOne(item, actions);
    }
    return actions;
  }

  private void readOne(KeyValue item, List<Action> actions) {
    if (writes.read(item, actions)) {
      return;
    }
    String value = item.value();
    switch (item.key().toLowerCase(Locale.ROOT)) {
      case "output" -> actions.add(output(item));
      case "dec_ttl" -> actions.add(new Action.DecTtl());
      case "push_vlan" -> actions.add(pushVlan(value));
      case "pop_vlan", "strip_vlan" -> actions.add(new Action.PopVlan());
      case "resubmit" -> actions.add(resubmit(item));
      case "goto_table" -> actions.add(new Action.GotoTable(table(value)));
      case "write_metadata" -> actions.add(writeMetadata(value));
      case "write_actions" -> actions.add(new Action.WriteActions(read(value)));
      case "clear_actions" -> actions.add(new Action.ClearActions());
      case "apply_actions" -> actions.addAll(read(value));
      case "group" -> actions.add(new Action.ToGroup(group(value)));
      case "clone" -> actions.add(new Action.Clone(read(value)));
      case "learn" -> actions.add(new Action.Learn(new LearnSyntax(names).read(value)));
      case "note" -> actions.add(new Action.Note(note(value)));
      case "fin_timeout" -> actions.add(finTimeout(value));
      case "controller" -> actions.add(new ControllerSyntax(names).read(item));
      case "ct" -> actions.add(new TrackSyntax(this).read(item));
      case "ct_clear" -> actions.add(new Action.ClearTracking());
      case "push" -> actions.add(new Action.Push(writes.subfield(value)));
      case "pop" -> actions.add(new Action.Pop(writes.writableSubfield(value)));
      case "meter" -> actions.add(new Action.Metered(MeterSyntax.id(value)));
      case "conjunction" -> actions.add(conjunction(item));
      case "multipath" -> actions.add(multipath(item));
      case "check_pkt_larger" -> actions.add(checkLength(item));
      case "run_code" -> actions.add(new Action.RunCode(program(value)));
      case "sample" -> actions.add(sample(item));
      case "exit" -> actions.add(new Action.Exit());
      default -> actions.add(bare(item));
    }
  }

  private static Action finTimeout(String arguments) {
    int idleS = 0;
    int hardS = 0;
    for (KeyValue item : KeyValue.split(arguments)) {
      switch (item.key().toLowerCase(Locale.ROOT)) {
        case "idle_timeout" -> idleS = FieldValue.numberTo(item.key(), item.value(), 65535);
        case "hard_timeout" -> hardS = FieldValue.numberTo(item.key(), item.value(), 65535);
        default ->
            throw new FlowSyntaxException(
                "'" + item.text() + "': fin_timeout takes idle_timeout and hard_timeout");
      }
    }
    return new Action.FinTimeout(idleS, hardS);
  }

  /** A port by itself, or something that we do not know. */
  private Action bare(KeyValue item) {
    String key = item.key();
    boolean number = !key.isEmpty() && key.chars().allMatch(c -> c >= '0' && c <= '9');
    boolean port = number || names.port(key).isPresent() || Ports.reserved(key) >= 0;
    if (port && !item.hasValue()) {
      return outputTo(key, item);
    }
    throw new FlowSyntaxException(unknown(item));
  }

  private static String unknown(KeyValue item) {
    String reason = UnsupportedWords.action(item.key());
    return reason != null
        ? "'" + item.text() + "' is not supported here: " + reason
        : "unknown action '"
            + item.text()
            + "'; write one like output:2, mod_dl_dst:…, resubmit(,1), group:1 or run_code:1";
  }

  private static Action sample(KeyValue item) {
    int probability = 0;
    long set = 0;
    long domain = 0;
    long point = 0;
    for (KeyValue part : KeyValue.split(item.value())) {
      switch (part.key().toLowerCase(Locale.ROOT)) {
        case "probability" ->
            probability = FieldValue.numberTo(part.key(), part.value(), Action.Sample.CERTAIN);
        case "collector_set_id" -> set = FieldValue.number(part.key(), part.value(), 32);
        case "obs_domain_id" -> domain = FieldValue.number(part.key(), part.value(), 32);
        case "obs_point_id" -> point = FieldValue.number(part.key(), part.value(), 32);
        default ->
            throw new FlowSyntaxException(
                "'"
                    + part.text()
                    + "' is not supported; sample takes probability, collector_set_id,"
                    + " obs_domain_id and obs_point_id");
      }
    }
    if (probability == 0) {
      throw new FlowSyntaxException("'" + item.text() + "' needs a probability from 1 to 65535");
    }
    return new Action.Sample(probability, set, domain, point);
  }

  private static Action conjunction(KeyValue item) {
    Matcher parts = CONJUNCTION.matcher(item.value());
    if (!parts.matches()) {
      throw new FlowSyntaxException("'" + item.text() + "' must have the form conjunction(ID,1/2)");
    }
    int clauses = FieldValue.numberTo("the number of clauses", parts.group(3), CLAUSES_MAX);
    int clause = FieldValue.numberTo("a clause", parts.group(2), clauses);
    if (clauses < 2 || clause < 1) {
      throw new FlowSyntaxException(
          "'"
              + item.text()
              + "': a conjunction has 2 to 64 clauses, numbered from 1, as in conjunction(ID,1/2)");
    }
    return new Action.Conjunction(
        FieldValue.number("a conjunction", parts.group(1), 32), clause, clauses);
  }

  private Action multipath(KeyValue item) {
    List<String> parts = KeyValue.split(item.value()).stream().map(KeyValue::text).toList();
    if (parts.size() != 6) {
      throw new FlowSyntaxException(
          "'" + item.text() + "' must have the form multipath(eth_src,0,hrw,LINKS,0,reg0[0..15])");
    }
    int links = FieldValue.numberTo("the number of links", parts.get(3), 65536);
    Subfield destination = writes.writableSubfield(parts.get(5));
    if (links < 1 || (destination.bits() < 16 && links > 1 << destination.bits())) {
      throw new FlowSyntaxException(
          "'" + item.text() + "': " + parts.get(5) + " is too small for " + links + " links");
    }
    return new Action.Multipath(
        HashFields.named(parts.get(0)),
        FieldValue.numberTo("the basis", parts.get(1), 65535),
        LinkAlgorithm.named(parts.get(2)),
        links,
        FieldValue.number("the argument", parts.get(4), 32),
        destination);
  }

  private Action checkLength(KeyValue item) {
    int arrow = item.value().indexOf("->");
    if (arrow < 1) {
      throw new FlowSyntaxException(
          "'" + item.text() + "' must have the form check_pkt_larger(BYTES)->reg0[0]");
    }
    Subfield destination = writes.writableSubfield(item.value().substring(arrow + 2));
    if (destination.bits() != 1) {
      throw new FlowSyntaxException("'" + item.text() + "' writes one bit, such as reg0[0]");
    }
    return new Action.CheckLength(
        FieldValue.numberTo("a length", item.value().substring(0, arrow), 65535), destination);
  }

  private Action output(KeyValue item) {
    String value = item.value();
    if (value.isEmpty()) {
      throw new FlowSyntaxException("'" + item.text() + "' names no port; write output:2");
    }
    boolean named = names.port(value).isPresent();
    if (!named && value.indexOf('=') >= 0) {
      return truncated(item);
    }
    int bracket = value.indexOf('[');
    String fieldName = bracket < 0 ? value : value.substring(0, bracket);
    boolean field = Field.named(fieldName) != null && Ports.reserved(value) < 0;
    if (!named && field) {
      return new Action.OutputField(writes.subfield(value));
    }
    return outputTo(value, item);
  }

  private Action truncated(KeyValue item) {
    int port = -1;
    int bytes = 0;
    for (KeyValue part : KeyValue.split(item.value())) {
      switch (part.key().toLowerCase(Locale.ROOT)) {
        case "port" -> port = FieldValue.port(part.value(), names);
        case "max_len" -> bytes = FieldValue.numberTo("max_len", part.value(), Integer.MAX_VALUE);
        default ->
            throw new FlowSyntaxException("'" + part.text() + "' is not an argument of output");
      }
    }
    boolean one = Ports.isReal(port) || port == Ports.IN_PORT;
    if (!one || bytes < Ethernet.HEADER_BYTES) {
      throw new FlowSyntaxException(
          "'"
              + item.text()
              + "' must have the form output(port=2,max_len=100), with one port and a max_len of"
              + " at least 14");
    }
    return new Action.OutputTruncated(port, bytes);
  }

  private Action outputTo(String text, KeyValue item) {
    int port = FieldValue.port(text, names);
    if (port == Ports.NONE) {
      throw new FlowSyntaxException("'" + item.text() + "': cannot output to the port NONE");
    }
    return new Action.Output(port);
  }

  private static Action pushVlan(String text) {
    int type = (int) FieldValue.number("push_vlan", text, 16);
    if (type != 0x8100 && type != 0x88a8) {
      throw new FlowSyntaxException(
          "'push_vlan:" + text + "': the tag's type must be 0x8100 or 0x88a8");
    }
    return new Action.PushVlan(type);
  }

  private Action resubmit(KeyValue item) {
    String value = item.value();
    boolean pair = item.text().indexOf('(') >= 0 && value.indexOf(',') >= 0;
    String port = pair ? value.substring(0, value.indexOf(',')).strip() : value;
    String table = pair ? value.substring(value.indexOf(',') + 1).strip() : "";
    if (table.matches("\\d*\\s*,\\s*ct")) {
      throw new FlowSyntaxException(
          "'"
              + item.text()
              + "': a lookup by a connection's original addresses (ct) is not supported; match"
              + " ct_nw_src, ct_nw_dst and related fields in that table");
    }
    if ((port.isEmpty() && table.isEmpty()) || table.indexOf(',') >= 0) {
      throw new FlowSyntaxException(
          "'"
              + item.text()
              + "' names neither a port nor a table; write resubmit(,1) or resubmit:2");
    }
    int portNumber = port.isEmpty() ? Ports.IN_PORT : FieldValue.port(port, names);
    return new Action.Resubmit(
        portNumber, table.isEmpty() ? Action.Resubmit.CURRENT : table(table));
  }

  static int table(String text) {
    return FieldValue.numberTo("a table", text, Flow.TABLE_MAX);
  }

  private static Action writeMetadata(String text) {
    FieldValue value = FieldValue.read(Field.METADATA, text, Names.NONE);
    return new Action.WriteMetadata(value.value(), value.mask());
  }

  private static long group(String text) {
    long group = FieldValue.number("a group", text, 32);
    if (group > FlowSyntax.GROUP_MAX) {
      throw new FlowSyntaxException("'group:" + text + "': a group id must be in 0..0xffffff00");
    }
    return group;
  }

  private static int program(String text) {
    return FieldValue.numberTo("run_code", text, 255);
  }

  /** The bytes of a note, filled up with zeros to the lengths that fit its message: 6, 14, 22 … */
  private static String note(String text) {
    String hex = text.toLowerCase(Locale.ROOT);
    if (!hex.matches("|[0-9a-f]{2}(\\.?[0-9a-f]{2})*")) {
      throw new FlowSyntaxException(
          "'note:" + text + "': a note is bytes in hexadecimal, like note:01.02");
    }
    String digits = hex.replace(".", "");
    int bytes = digits.length() / 2;
    int padded = (bytes + 9) / 8 * 8 - 2;
    String filled = digits + "00".repeat(Math.max(6, padded) - bytes);
    return String.join(".", filled.split("(?<=\\G..)", -1)).replaceAll("\\.$", "");
  }
}
