package io.quorate.check.history;

import io.quorate.check.collect.Pair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes a history as EDN maps, one per line. */
final class EdnWriter {
  private static final Pattern KEYWORD_NAME =
      Pattern.compile("[A-Za-z*+!_?<>=$&%.][A-Za-z0-9*+!_?<>=$&%.#:/'-]*");

  private final Appendable out;

  /** The current number of each process that continued after a crash; Knossos needs a new one. */
  private final Map<Integer, Long> renumbered = new HashMap<>();

  private final Set<Integer> crashed = new HashSet<>();
  private long nextFree;

  private EdnWriter(Appendable out, History history) {
    this.out = out;
    for (int op = 0; op < history.size(); op++) {
      nextFree = Math.max(nextFree, history.processOf(op) + 1L);
    }
  }

  static void write(History history, Appendable out) {
    EdnWriter lines = new EdnWriter(out, history);
    Declaration.forEachWritten(
        history, lines::event, note -> lines.line(name(note.process()), note.asEvent(), Map.of()));
  }

  private void event(Event event, Map<String, Object> further) {
    int process = event.process();
    if (event.type() == EventType.INVOKE && crashed.remove(process)) {
      renumbered.put(process, nextFree++);
    }
    if (event.type() == EventType.INFO) {
      crashed.add(process);
    }
    line(String.valueOf(renumbered.getOrDefault(process, (long) process)), event, further);
  }

  private void line(String process, Event event, Map<String, Object> further) {
    try {
      out.append("{:process ").append(process);
      out.append(", :type :").append(event.type().word());
      out.append(", :f ").append(name(event.f()));
      out.append(", :value ");
      Edn.print(event.key() == null ? event.value() : new Pair(event.key(), event.value()), out);
      if (event.error() != null) {
        out.append(", :error ");
        Edn.print(event.error(), out);
      }
      if (event.timeNs() != Event.NO_TIME) {
        out.append(", :time ").append(Long.toString(event.timeNs()));
      }
      out.append(", :index ").append(Long.toString(event.index()));
      if (event.position() != Event.NO_POSITION) {
        out.append(", :position ").append(Long.toString(event.position()));
      }
      for (Map.Entry<String, Object> field : further.entrySet()) {
        out.append(", :").append(field.getKey()).append(' ');
        Edn.print(field.getValue(), out);
      }
      out.append("}\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(String word) {
    return KEYWORD_NAME.matcher(word).matches() ? ":" + word : Edn.print(word);
  }
}
