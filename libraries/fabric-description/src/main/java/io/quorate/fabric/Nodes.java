package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The switches and hosts that a fabric file declares, in file order. */
final class Nodes {

  static final int SWITCHES_MAX = 1_024;

  /**
   * A switch as declared.
   *
   * @param ports the numbers the file gives to ports, or null
   * @param isHost the key by which a saved file marks a member's host, or null
   */
  record SwitchDraft(
      String name, @Nullable Entry ports, @Nullable Entry isHost, @Nullable Position position) {}

  /**
   * A host as declared.
   *
   * @param switches one for each of its links
   * @param where its name in the file
   * @param fields the entry that declares it, perhaps with others
   */
  record HostDraft(String name, Host.Role role, List<String> switches, Entry where, Fields fields) {
    String on() {
      return switches.getFirst();
    }
  }

  private static final List<String> PAXOS_KINDS =
      List.of("client", "clients", "service-host", "service-hosts");
  private static final List<String> PLAIN_KINDS = List.of("host", "hosts");
  private static final List<String> ALL_KINDS =
      Stream.concat(PAXOS_KINDS.stream(), PLAIN_KINDS.stream()).toList();
  private static final List<String> PAXOS_KEYS = hostKeys(PAXOS_KINDS, "group");

  /**
   * An entry under {@code hosts} declares one host, or several with the same settings.
   *
   * <dl>
   *   <dt>{@code client}, {@code clients}
   *   <dd>Hosts that use the service, on any switch.
   *   <dt>{@code service-host}, {@code service-hosts}
   *   <dd>Hosts that run the service. Each is a member of the group, or is on one. With a state
   *       machine, those that are no members only give a baseline the link to a member's host.
   *   <dt>{@code host}, {@code hosts}
   *   <dd>Ordinary hosts, which the switches' apps connect. One that is a member runs nothing else.
   *   <dt>{@code on}
   *   <dd>Its switch. An ordinary host may have two links: {@code [S1, S1]} or {@code [S1, S2]}.
   *       Required.
   *   <dt>{@code ip}
   *   <dd>Its address, for one host only. An ordinary host's may have a prefix, or be {@code dhcp}.
   *       Default: the next free one from 10.0.0.1.
   *   <dt>{@code mac}
   *   <dd>Its Ethernet address. Default: {@code 02:00:} and the four bytes of its IPv4 address.
   *   <dt>{@code group}
   *   <dd>The group whose service a service host runs. Default: the first one of its switch.
   *   <dt>{@code gateway}
   *   <dd>The default router, in the host's subnet.
   *   <dt>{@code listen}
   *   <dd>An ordinary host's open ports, like {@code [tcp/80, udp/53]}.
   *   <dt>{@code aliases}
   *   <dd>Further addresses on which an ordinary host answers, so that it can stand for the
   *       Internet.
   *   <dt>{@code latency}, {@code bandwidth}, {@code queue}, {@code loss}, {@code burst}
   *   <dd>The settings of its link. Default: 20us, 1Gbit/s, 256 frames, 0%, none.
   * </dl>
   */
  private static final List<String> ALL_KEYS =
      hostKeys(ALL_KINDS, "group", "gateway", "listen", "aliases");

  private static final List<String> PLAIN_KEYS =
      hostKeys(PLAIN_KINDS, "gateway", "listen", "aliases");

  private final boolean hasPaxos;
  private final DeclaredNames names = new DeclaredNames("a switch or host");
  private final List<SwitchDraft> switches = new ArrayList<>();
  private final Set<String> switchNames = new LinkedHashSet<>();
  private final List<HostDraft> hosts = new ArrayList<>();

  Nodes(Entry switchList, @Nullable Entry hostList, boolean hasPaxos) {
    this.hasPaxos = hasPaxos;
    for (Entry entry : switchList.list("a list of switches, like [S1, S2, S3]")) {
      readSwitch(entry);
    }
    refuseMore(switchList, switches.size(), SWITCHES_MAX, "switches");
    if (switches.isEmpty()) {
      throw switchList.bad("the list of switches is empty", "name at least one, like [S1, S2, S3]");
    }
    if (hostList != null) {
      List<Entry> entries = hostList.list("a list of hosts");
      boolean anyPlain = entries.stream().anyMatch(Nodes::isPlain);
      entries.forEach(entry -> readHosts(entry, anyPlain));
      refuseMore(hostList, hosts.size(), Fabric.HOSTS_MAX, "hosts");
    }
  }

  List<SwitchDraft> switches() {
    return switches;
  }

  List<HostDraft> hosts() {
    return hosts;
  }

  /** Where a switch or host is declared. */
  Entry where(String name) {
    return names.where(name);
  }

  boolean isSwitch(String name) {
    return switchNames.contains(name);
  }

  /** The name of a switch or host that must have been declared. */
  String use(Entry entry) {
    return names.use(entry);
  }

  /** The name of a switch that must have been declared. */
  String useSwitch(Entry entry) {
    String name = entry.text("the name of a switch");
    if (isSwitch(name)) {
      return name;
    }
    List<String> known = switches.stream().map(SwitchDraft::name).toList();
    if (names.has(name)) {
      throw entry.bad(
          Entry.quoted(name) + " is a host", "name a switch: " + String.join(", ", known));
    }
    throw entry.bad(
        "no switch is called " + Entry.quoted(name),
        Nearest.advice(name, known, "the switches are"));
  }

  /** The name of a switch, or of a host that can run a member. */
  String useMember(Entry entry) {
    String name = entry.text("the name of a switch or host");
    for (HostDraft host : hosts) {
      if (host.name().equals(name)) {
        if (host.role() == Host.Role.CLIENT || host.switches().size() > 1) {
          throw entry.bad(
              Entry.quoted(name)
                  + (host.role() == Host.Role.CLIENT ? " is a client" : " has two links"),
              "name a switch, a service host, or an ordinary host with one link");
        }
        return name;
      }
    }
    return useSwitch(entry);
  }

  private void readSwitch(Entry entry) {
    SwitchDraft declared;
    if (entry.isTable()) {
      Fields fields = entry.fields("a switch", List.of("name", "ports", "host", "position"));
      String name = names.declare(fields.need("name", "name: S1"));
      Entry at = fields.get("position");
      Position position = at == null ? null : Position.read(at);
      declared = new SwitchDraft(name, fields.get("ports"), fields.get("host"), position);
    } else {
      declared = new SwitchDraft(names.declare(entry), null, null, null);
    }
    switches.add(declared);
    switchNames.add(declared.name());
  }

  private static boolean isPlain(Entry host) {
    return host.table("a host as \"key: value\"").values().stream()
        .anyMatch(keyed -> PLAIN_KINDS.contains(keyed.key().word("a key")));
  }

  private void readHosts(Entry entry, boolean anyPlain) {
    if (!hasPaxos) {
      refusePaxosKinds(entry);
    }
    Fields fields =
        entry.fields("a host", !hasPaxos ? PLAIN_KEYS : anyPlain ? ALL_KEYS : PAXOS_KEYS);
    String example = hasPaxos ? "clients: [c1, c2, c3]" : "hosts: [h1, h2, h3]";
    String key =
        fields.exactlyOne(!hasPaxos ? PLAIN_KINDS : anyPlain ? ALL_KINDS : PAXOS_KINDS, example);
    Entry value = fields.need(key, example);
    List<String> on = switchesOfHost(fields.need("on", "on: S1"), key);
    Host.Role role = role(key);
    boolean many = key.endsWith("s");
    List<Entry> named =
        many ? value.oneOrMore("a list of names, like [h1, h2, h3]") : List.of(value);
    if (named.isEmpty()) {
      throw value.bad("an empty list", "name at least one, like [h1, h2, h3]");
    }
    for (Entry name : named) {
      hosts.add(
          new HostDraft(names.declare(name, DeclaredNames.ofHost(name)), role, on, name, fields));
    }
    for (String own : List.of("ip", "mac")) {
      Entry given = fields.key(own);
      if (many && given != null && !HostReader.isDhcp(fields.get(own))) {
        throw given.bad(
            "several hosts cannot share one " + own,
            "declare each host separately with \"" + key.substring(0, key.length() - 1) + "\"");
      }
    }
  }

  private Host.Role role(String kind) {
    if (kind.startsWith("service")) {
      return Host.Role.SERVICE;
    }
    return hasPaxos && PLAIN_KINDS.contains(kind) ? Host.Role.PLAIN : Host.Role.CLIENT;
  }

  private List<String> switchesOfHost(Entry on, String kind) {
    if (!PLAIN_KINDS.contains(kind)) {
      return List.of(useSwitch(on));
    }
    List<Entry> named = on.oneOrMore("a switch, or two like [S1, S2]");
    if (named.isEmpty() || named.size() > 2) {
      throw on.bad("a list of " + named.size(), "a host has one link, or two like [S1, S2]");
    }
    return named.stream().map(this::useSwitch).toList();
  }

  private static void refusePaxosKinds(Entry host) {
    for (Entry.Keyed keyed : host.table("a host as \"key: value\"").values()) {
      String key = keyed.key().word("a key").replace(' ', '-');
      if (PAXOS_KINDS.contains(key)) {
        throw keyed
            .key()
            .bad(
                Entry.quoted(key) + " needs a Paxos group, and the fabric lacks \"paxos\"",
                "add \"paxos: {members: [S1]}\", or write host or hosts for a plain network");
      }
    }
  }

  private static void refuseMore(Entry list, int size, int most, String what) {
    if (size > most) {
      throw list.bad(size + " " + what, "at most " + most + " are allowed");
    }
  }

  private static List<String> hostKeys(List<String> kinds, String... more) {
    List<String> keys = new ArrayList<>(kinds);
    keys.addAll(List.of("on", "ip", "mac"));
    keys.addAll(List.of(more));
    keys.addAll(LinkFields.KEYS);
    return List.copyOf(keys);
  }
}
