package io.quorate.fabric.flow;

import io.quorate.fabric.flow.LearnTemplate.Part;
import io.quorate.fabric.packet.Bits128;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads the arguments of a {@code learn} action. */
final class LearnSyntax {
  private final Names names;
  private final List<Part> parts = new ArrayList<>();
  private int table = 1;
  private int priority = Flow.PRIORITY_DEFAULT;
  private long cookie;
  private int idleTimeoutS;
  private int hardTimeoutS;
  private int finIdleS;
  private int finHardS;
  private int limit;

  LearnSyntax(Names names) {
    this.names = names;
  }

  LearnTemplate read(String text) {
    for (KeyValue item : KeyValue.split(text)) {
      readOne(item);
    }
    if (finIdleS != 0 || finHardS != 0) {
      parts.addFirst(new Part.OnFin(new Action.FinTimeout(finIdleS, finHardS)));
    }
    return new LearnTemplate(table, priority, cookie, idleTimeoutS, hardTimeoutS, limit, parts);
  }

  private void readOne(KeyValue item) {
    String value = item.value();
    switch (item.key().toLowerCase(Locale.ROOT)) {
      case "table" -> table = ActionSyntax.table(value);
      case "priority" -> priority = FieldValue.numberTo("priority", value, 65535);
      case "cookie" -> cookie = FieldValue.number("cookie", value, 64);
      case "idle_timeout" -> idleTimeoutS = FieldValue.numberTo("idle_timeout", value, 65535);
      case "hard_timeout" -> hardTimeoutS = FieldValue.numberTo("hard_timeout", value, 65535);
      case "fin_idle_timeout" -> finIdleS = FieldValue.numberTo(item.key(), value, 65535);
      case "fin_hard_timeout" -> finHardS = FieldValue.numberTo(item.key(), value, 65535);
      case "limit" -> limit = FieldValue.numberTo("limit", value, Integer.MAX_VALUE);
      case "load" -> load(item);
      case "output" -> parts.add(new Part.OutputFrame(FieldSyntax.subfield(value)));
      case "send_flow_rem" -> {
        // Accepted, and has no effect.
      }
      default -> condition(item);
    }
  }

  private void condition(KeyValue item) {
    String reason = UnsupportedWords.learned(item.key());
    if (reason != null) {
      throw new FlowSyntaxException("'" + item.text() + "' is not supported in learn: " + reason);
    }
    Subfield to = FieldSyntax.subfield(item.key());
    if (!item.hasValue()) {
      parts.add(new Part.MatchFrame(to, to));
      return;
    }
    String value = item.value();
    if (value.endsWith("]") || Field.named(value) != null) {
      Subfield from = FieldSyntax.subfield(value);
      checkWidth(item, from, to);
      parts.add(new Part.MatchFrame(to, from));
    } else if (to.isWhole()) {
      boolean number = item.key().endsWith("]") && Character.isDigit(value.charAt(0));
      value(
          to,
          number && to.field().form == Field.Form.MAC && value.indexOf(':') < 0
              ? FieldValue.wideNumber(item.key(), value, to.bits())
              : FieldValue.read(to.field(), value, names).bits());
    } else {
      value(to, FieldValue.wideNumber(item.key(), value, to.bits()));
    }
  }

  /** Asks for a value; one of more than 64 bits in two halves. */
  private void value(Subfield to, Bits128 value) {
    for (Subfield half : halves(to)) {
      long part = value.shiftRight(half.from() - to.from()).and(Bits128.ones(half.bits())).low();
      parts.add(new Part.MatchValue(half, part));
    }
  }

  private static List<Subfield> halves(Subfield to) {
    return to.bits() <= Long.SIZE
        ? List.of(to)
        : List.of(
            new Subfield(to.field(), to.from() + Long.SIZE, to.bits() - Long.SIZE),
            new Subfield(to.field(), to.from(), Long.SIZE));
  }

  private void load(KeyValue item) {
    int arrow = item.value().indexOf("->");
    if (arrow < 1) {
      throw new FlowSyntaxException(
          "'" + item.text() + "' must have the form load:SOURCE->FIELD[]");
    }
    String source = item.value().substring(0, arrow);
    Subfield to = FieldSyntax.subfield(item.value().substring(arrow + 2));
    if (!to.field().isWritable()) {
      throw new FlowSyntaxException("'" + item.text() + "': the field cannot be written");
    }
    if (Character.isDigit(source.charAt(0))) {
      Bits128 value = FieldValue.wideNumber(item.key(), source, to.bits());
      for (Subfield half : halves(to)) {
        long part = value.shiftRight(half.from() - to.from()).and(Bits128.ones(half.bits())).low();
        parts.add(new Part.LoadValue(part, half));
      }
    } else {
      Subfield from = FieldSyntax.subfield(source);
      checkWidth(item, from, to);
      parts.add(new Part.LoadFrame(from, to));
    }
  }

  static void checkWidth(KeyValue item, Subfield from, Subfield to) {
    if (from.bits() != to.bits()) {
      throw new FlowSyntaxException(
          "'"
              + item.text()
              + "': source and destination differ in width ("
              + from.bits()
              + " and "
              + to.bits()
              + " bits)");
    }
  }
}
