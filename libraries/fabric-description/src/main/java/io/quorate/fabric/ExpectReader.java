package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@code expect:}, and refuses rules that would test nothing. */
final class ExpectReader {

  /**
   * An entry under {@code expect}. Where rules overlap, the later one counts.
   *
   * <dl>
   *   <dt>{@code from}
   *   <dd>A host, a list of hosts, or {@code all}. Required.
   *   <dt>{@code to}
   *   <dd>The same, or IPv4 addresses, such as a gateway's. Required.
   *   <dt>{@code port}
   *   <dd>Like {@code tcp/80}. A named host must listen on it, and {@code all} means those that do.
   *       Default: ping.
   *   <dt>{@code reach}
   *   <dd>With {@code no}, no answer may come. Default: {@code yes}.
   * </dl>
   */
  private static final List<String> KEYS = List.of("from", "to", "port", "reach");

  private final Map<String, Host> hosts = new LinkedHashMap<>();

  ExpectReader(List<Host> declared) {
    declared.forEach(host -> hosts.put(host.name(), host));
  }

  List<Expectation> read(Entry list) {
    return list.list("a list of rules, like [{from: h1, to: h2}]").stream()
        .map(this::rule)
        .toList();
  }

  private Expectation rule(Entry entry) {
    Fields fields = entry.fields("a rule of expect", KEYS);
    TransportPort port = port(fields.get("port"));
    List<String> from = items(fields.need("from", "from: all")).map(this::hostName).toList();
    List<String> to =
        items(fields.need("to", "to: all")).map(each -> destination(each, port)).toList();
    if (from.size() == 1 && from.equals(to) && !from.contains(Expectation.ALL)) {
      throw entry.bad(
          "a rule from " + from.getFirst() + " to itself tests nothing", "name another host");
    }
    Entry reach = fields.get("reach");
    return new Expectation(from, to, port, reach == null || reach.yesOrNo());
  }

  private static @Nullable TransportPort port(@Nullable Entry given) {
    return given == null || List.of("icmp", "ping").contains(given.word("one port, like tcp/80"))
        ? null
        : TransportPort.read(given);
  }

  private static Stream<Entry> items(Entry entry) {
    List<Entry> items = entry.oneOrMore("a host, a list of hosts, or all");
    if (items.isEmpty()) {
      throw entry.bad("an empty list", "name at least one host, or write all");
    }
    return items.stream();
  }

  private String hostName(Entry entry) {
    String name = entry.text("the name of a host").strip();
    if (name.equalsIgnoreCase(Expectation.ALL)) {
      return Expectation.ALL;
    }
    if (!hosts.containsKey(name)) {
      throw entry.bad(
          "no host is called " + Entry.quoted(name),
          Nearest.advice(name, hosts.keySet(), "the hosts are"));
    }
    return name;
  }

  private String destination(Entry entry, @Nullable TransportPort port) {
    String text = entry.text("a host or an address").strip();
    if (text.matches("\\d.*|.*:.*") && !hosts.containsKey(text)) {
      return Ipv4Address.format(Addresses.parseIpv4(entry));
    }
    String name = hostName(entry);
    Host named = hosts.get(name);
    Stream<Host> meant = named == null ? hosts.values().stream() : Stream.of(named);
    if (port != null && meant.noneMatch(host -> host.listens().contains(port))) {
      throw entry.bad(
          (named == null ? "no host listens" : name + " does not listen") + " on " + port,
          "add \"listen: " + port + "\" to the host");
    }
    return name;
  }
}
