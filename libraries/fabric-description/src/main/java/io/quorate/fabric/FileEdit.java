package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.ProgramLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies one {@link FabricSetting} to a valid fabric file. Entries are copied, never changed. */
final class FileEdit {

  private static final List<String> SERVICE_HOSTS = List.of("service-host", "service-hosts");
  private static final List<String> OTHER_HOSTS = List.of("client", "clients", "host", "hosts");

  private final Fabric written;
  private final FabricSetting setting;
  private final ProgramLine source;
  private final List<String> path;

  FileEdit(Fabric written, FabricSetting setting) {
    this.written = written;
    this.setting = setting;
    this.source = setting.source();
    this.path = List.of(setting.key().split("\\."));
  }

  Entry of(Entry root) {
    if (isKey(path.getFirst(), "links") || isKey(path.getFirst(), "hosts")) {
      return with(root, path.getFirst(), entries(get(root, path.getFirst())));
    }
    if (isKey(setting.key(), "paxos.members") && setting.value().matches("\\d{1,9}")) {
      return withFirstMembers(root, Integer.parseInt(setting.value()));
    }
    requireKnownSetting();
    boolean isInGroups = isKey(path.getFirst(), "service") && written.services().size() > 1;
    Entry edited = isInGroups ? withGroups(root, group -> set(group, path)) : set(root, path);
    if (isKey(setting.key(), "paxos.members") && !setting.entry().isTable()) {
      return withHostsOf(edited, texts(setting.entry()));
    }
    boolean losesDisks =
        isKey(setting.key(), "paxos.durability") && isKey(setting.value(), "volatile");
    return losesDisks ? withGroups(edited, group -> with(group, "disk", null)) : edited;
  }

  /** A protocol ignores a misspelled setting, so a file that lists settings must list this one. */
  private void requireKnownSetting() {
    if (setting.key().startsWith("paxos.settings.") && written.hasPaxos()) {
      Set<String> known = written.group().protocol().settings().keySet();
      if (!known.isEmpty() && !known.contains(path.getLast())) {
        throw bad(
            "the file has no such setting",
            "add it there, or else: " + Nearest.advice(path.getLast(), known, "the settings are"));
      }
    }
  }

  /** Creates the tables that are missing on the way. A list stands for each of its entries. */
  private Entry set(@Nullable Entry at, List<String> keys) {
    if (keys.isEmpty()) {
      return setting.entry();
    }
    if (at != null && at.isText()) {
      throw bad(
          "the file has a single value where " + Entry.quoted(keys.getFirst()) + " would be a key",
          "set that value as a whole");
    }
    if (at != null && !at.isTable()) {
      return source.list(at.list("a list").stream().map(each -> set(each, keys)).toList());
    }
    Entry table = at == null ? source.table(List.of()) : at;
    String key = keys.getFirst();
    return with(table, key, set(get(table, key), keys.subList(1, keys.size())));
  }

  /** Sets a key of all links or hosts, or of the one that is named before the key. */
  private Entry entries(@Nullable Entry list) {
    List<Entry> entries = list == null ? List.of() : list.list("a list");
    if (entries.isEmpty()) {
      throw bad("the file has no " + path.getFirst(), "set another key");
    }
    if (path.size() == 1) {
      throw bad("names no key", "write one like " + path.getFirst() + ".latency=1ms");
    }
    int only = path.size() == 2 ? -1 : named(entries);
    List<Entry> edited = new ArrayList<>();
    for (Entry each : entries) {
      boolean isMeant = only < 0 || only == edited.size();
      edited.add(isMeant ? set(each, List.of(path.getLast())) : each);
    }
    return source.list(edited);
  }

  private int named(List<Entry> entries) {
    String name = String.join(".", path.subList(1, path.size() - 1));
    boolean ofLinks = isKey(path.getFirst(), "links");
    List<List<String>> names =
        IntStream.range(0, entries.size())
            .mapToObj(at ->
                ofLinks ? List.of(written.links().get(at).name()) : hostNames(entries.get(at)))
            .toList();
    for (int at = 0; at < names.size(); at++) {
      if (names.get(at).equals(List.of(name))) {
        return at;
      }
      if (names.get(at).contains(name)) {
        throw bad(name + " shares its entry with other hosts", "give it an entry of its own");
      }
    }
    for (int at = 0; ofLinks && at < names.size(); at++) {
      if (name.equals(written.links().get(at).b() + "-" + written.links().get(at).a())) {
        return at;
      }
    }
    throw bad(
        "nothing under " + path.getFirst() + " is called " + Entry.quoted(name),
        Nearest.advice(name, names.stream().flatMap(List::stream).toList(), "the names are"));
  }

  private static List<String> hostNames(Entry host) {
    return Stream.concat(SERVICE_HOSTS.stream(), OTHER_HOSTS.stream())
        .flatMap(key -> texts(get(host, key)).stream())
        .toList();
  }

  /** In a group with members on hosts, only those are counted, and its switches all stay. */
  private Entry withFirstMembers(Entry root, int count) {
    if (written.services().size() != 1) {
      throw bad("a number of members needs a file with one group", "list the members");
    }
    Entry paxos = root.fields("a fabric", FabricReader.KEYS).need("paxos", "");
    Entry group = paxos.isTable() ? paxos : paxos.list("a list").getFirst();
    List<String> all = texts(get(group, "members"));
    List<String> hosts =
        entriesOf(root, "hosts").flatMap(each -> hostNames(each).stream()).toList();
    List<String> onHosts = all.stream().filter(hosts::contains).toList();
    List<String> listed = onHosts.isEmpty() ? all : onHosts;
    if (count < 1 || count > listed.size()) {
      throw bad(
          "the file lists " + listed.size() + " members",
          "write at most " + listed.size() + ", or list more");
    }
    List<String> dropped = listed.subList(count, listed.size());
    for (String key : List.of("members", Roles.LEARNERS, Roles.STANDBY)) {
      group = keeping(group, key, name -> !dropped.contains(name.text("a member")));
    }
    return withHostsOf(
        with(root, "paxos", paxos.isTable() ? group : source.list(List.of(group))),
        texts(get(group, "members")));
  }

  /** Removes the service hosts that none of these members feeds. */
  private Entry withHostsOf(Entry root, List<String> members) {
    List<Entry> kept = new ArrayList<>();
    for (Entry host : entriesOf(root, "hosts").toList()) {
      for (String key : SERVICE_HOSTS) {
        if (get(host, key) != null && !members.containsAll(texts(get(host, "on")))) {
          boolean stayAll = members.containsAll(texts(get(host, key)));
          host = stayAll ? host : keeping(host, key, name -> members.contains(name.text("a host")));
        }
      }
      if (!hostNames(host).isEmpty()) {
        kept.add(host);
      }
    }
    return with(root, "hosts", source.list(kept));
  }

  private static Stream<Entry> entriesOf(Entry table, String key) {
    return Stream.ofNullable(get(table, key)).flatMap(list -> list.list("a list").stream());
  }

  private Entry withGroups(Entry root, UnaryOperator<Entry> change) {
    Entry paxos = root.fields("a fabric", FabricReader.KEYS).need("paxos", "");
    return with(
        root,
        "paxos",
        paxos.isTable()
            ? change.apply(paxos)
            : source.list(paxos.list("a list").stream().map(change).toList()));
  }

  /** Filters the list under a key, and removes the key if nothing is left. */
  private Entry keeping(Entry table, String key, Predicate<Entry> stays) {
    Entry list = get(table, key);
    List<Entry> kept =
        list == null ? List.of() : list.oneOrMore("a list").stream().filter(stays).toList();
    return with(table, key, kept.isEmpty() ? null : source.list(kept));
  }

  /** A copy of a table with another value for a key; null removes the key. */
  private Entry with(Entry table, String key, @Nullable Entry value) {
    List<Entry.Keyed> fields = new ArrayList<>(table.table("a table").values());
    fields.removeIf(each -> isKey(each.key().text("a key"), key));
    if (value != null) {
      fields.add(new Entry.Keyed(source.text(key), value));
    }
    return new ProgramLine(table.file(), table.line()).table(fields);
  }

  private static @Nullable Entry get(Entry table, String key) {
    return table.table("a table").values().stream()
        .filter(each -> isKey(each.key().text("a key"), key) && !each.value().isMissing())
        .map(Entry.Keyed::value)
        .findFirst()
        .orElse(null);
  }

  private static List<String> texts(@Nullable Entry list) {
    return list == null
        ? List.of()
        : list.oneOrMore("names").stream().map(each -> each.text("a name")).toList();
  }

  /** As in files, letter case and the separators of words may vary. */
  private static boolean isKey(String one, String other) {
    return letters(one).equals(letters(other));
  }

  private static String letters(String key) {
    // As in Entry, "true" is the key "on" after YAML 1.1.
    return key.equals("true") ? "on" : key.replaceAll("[\\s_-]", "").toLowerCase(Locale.ROOT);
  }

  private BadFile bad(String problem, String remedy) {
    return BadFile.whole(setting.toString(), problem, remedy);
  }
}
