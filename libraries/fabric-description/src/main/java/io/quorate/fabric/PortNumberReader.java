package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Numbers and names a switch's ports. Its entry may do so by hand: {@code ports: {1: WAN0}}. */
final class PortNumberReader {

  /** The port by which frames that a program emits come back in; no link takes it. */
  static final int PAXOS = 100;

  /** Largest port number that OpenFlow 1.0 has for ordinary ports. */
  static final int MAX = 0xfeff;

  private final String node;
  private final List<String> peers;
  private final List<String> unnumbered;
  private final Set<String> takenNames = new LinkedHashSet<>();
  private final SequencedMap<String, Entry> seen = new LinkedHashMap<>();
  private final SequencedMap<Integer, Entry> numbers = new LinkedHashMap<>();
  private final DeclaredNames names = new DeclaredNames("a port");

  /**
   * @param peers the other end of each of the switch's links
   */
  PortNumberReader(String node, List<String> peers) {
    this.node = node;
    this.unnumbered = new ArrayList<>(peers);
    this.peers = peers;
  }

  /**
   * All ports, ascending. Those that the table leaves out keep their number in the running fabric,
   * or else get the next free numbers after all of its ports.
   */
  List<Switch.Port> read(@Nullable Entry table, List<Switch.Port> running) {
    List<Switch.Port> ports = new ArrayList<>();
    if (table != null) {
      table
          .table("port numbers and neighbours, like {1: S2, 2: S3}")
          .values()
          .forEach(keyed -> ports.add(port(keyed.key(), keyed.value())));
    }
    List<Switch.Port> kept = new ArrayList<>(running);
    kept.removeIf(port -> numbers.containsKey(port.number()));
    int next = running.isEmpty() ? 0 : running.getLast().number();
    for (String peer : unnumbered) {
      Entry other = seen.get(peer);
      if (other != null) {
        throw other.bad(
            node + " has a further link to " + peer,
            "number all its ports to " + peer + ", or none");
      }
      Switch.Port same =
          kept.stream().filter(port -> port.peer().equals(peer)).findFirst().orElse(null);
      if (!kept.remove(same)) {
        next = freeAfter(next, running);
      }
      ports.add(new Switch.Port(same == null ? next : same.number(), defaultName(peer), peer));
    }
    ports.sort(Comparator.comparingInt(Switch.Port::number));
    return ports;
  }

  private int freeAfter(int number, List<Switch.Port> running) {
    List<Integer> used = running.stream().map(Switch.Port::number).toList();
    int next = number;
    do {
      next = next % MAX + 1;
    } while (next == PAXOS || numbers.containsKey(next) || used.contains(next));
    return next;
  }

  /** The neighbour's name; further ports to it are {@code NAME.2} and so on. */
  private String defaultName(String peer) {
    String name = peer;
    for (int i = 2; (i > 2 && peers.contains(name)) || !takenNames.add(name); i++) {
      name = peer + "." + i;
    }
    return name;
  }

  private Switch.Port port(Entry key, Entry value) {
    int number = number(key);
    if (!value.isTable()) {
      String peer = peer(value);
      return new Switch.Port(number, names.declare(value, defaultName(peer)), peer);
    }
    Fields fields = value.fields("a port", List.of("to", "name", VxlanFields.KEY));
    Entry to = fields.need("to", "to: S2");
    String peer = peer(to);
    Entry given = fields.get("name");
    String name = given == null ? names.declare(to, defaultName(peer)) : names.declare(given);
    takenNames.add(name);
    for (String other : peers) {
      if (given != null && !other.equals(peer) && other.equalsIgnoreCase(name)) {
        throw given.bad(
            "the port to " + peer + " has the same name as the neighbour " + other,
            "choose another name");
      }
    }
    Entry vxlan = fields.get(VxlanFields.KEY);
    return new Switch.Port(number, name, peer, vxlan == null ? null : VxlanFields.read(vxlan));
  }

  private int number(Entry key) {
    int number = (int) Units.count(key, "ports", 1, MAX);
    if (number == PAXOS) {
      throw key.bad("port " + PAXOS + " is the switch's Paxos port", "choose another number");
    }
    Entry earlier = numbers.putIfAbsent(number, key);
    if (earlier != null) {
      throw key.bad(
          "port " + number + " is already used on " + key.lineOf(earlier), "choose another");
    }
    return number;
  }

  private String peer(Entry entry) {
    String peer = entry.text("a neighbour's name");
    if (!peers.contains(peer)) {
      throw entry.bad(
          node + " has no link to " + Entry.quoted(peer),
          Nearest.advice(peer, new LinkedHashSet<>(peers), "its neighbours are"));
    }
    Entry earlier = seen.putIfAbsent(peer, entry);
    if (!unnumbered.remove(peer) && earlier != null) {
      throw entry.bad(
          node
              + " has more ports than links to "
              + peer
              + "; the first is on "
              + entry.lineOf(earlier),
          "remove one");
    }
    return peer;
  }
}
