package io.quorate.store.flags;

import io.quorate.base.text.Printable;
import io.quorate.store.service.RestoredMembers.Named;
import io.quorate.store.service.Url;
import io.quorate.trunk.config.Address;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members of {@code --initial-cluster}. Founders have the ids from 1 in the order of the names.
 *
 * @param name this member's, which is among them
 */
record MemberList(String name, SortedMap<String, Url> urls) {

  static final String USUAL_URL = "http://localhost:2380";

  /** etcd takes this list for none, whatever the member's name. */
  private static final String USUAL_LIST = "default=" + USUAL_URL;

  static Flag flag(EtcdFlags flags) {
    return flags.get("initial-cluster", USUAL_LIST);
  }

  static boolean isGiven(EtcdFlags flags) {
    return !flag(flags).text().equals(USUAL_LIST);
  }

  /** Checks nothing else, since a member with data has no use for the list. */
  static boolean namesSeveral(EtcdFlags flags) {
    return flag(flags).list().stream().map(item -> item.split("=", 2)[0]).distinct().count() > 1;
  }

  static Optional<Url> advertised(EtcdFlags flags) {
    return flags.find("initial-advertise-peer-urls").map(MemberList::onlyUrl);
  }

  private static Url onlyUrl(Flag flag) {
    List<Url> urls = EtcdMember.urls(flag);
    if (urls.size() > 1) {
      throw flag.error("a member of the store has only one peer URL");
    }
    return urls.getFirst();
  }

  /**
   * Reads and checks the list.
   *
   * @param listen this member's URL, if there is no list and it advertises none
   */
  static MemberList of(EtcdFlags flags, Url listen) {
    String name = flags.name().text();
    Optional<Url> advertised = advertised(flags);
    Flag flag =
        isGiven(flags)
            ? flag(flags)
            : new Flag(flag(flags).origin(), name + "=" + advertised.orElse(listen));
    SortedMap<String, Url> urls = parse(flag);
    if (urls.size() > 1 && urls.values().stream().anyMatch(each -> each.address().port() == 0)) {
      throw flag.error("members cannot reach each other at port 0");
    }
    Url own = urls.get(name);
    if (own == null) {
      throw flag.error("it has no member " + name + "; give this member's --name");
    }
    if (advertised.isPresent() && !Joining.isSame(own.address(), advertised.get().address())) {
      throw flag.error(
          "it has %s at %s, but that member advertises %s"
              .formatted(name, own.address(), advertised.get()));
    }
    return new MemberList(name, urls);
  }

  private static SortedMap<String, Url> parse(Flag flag) {
    SortedMap<String, Url> urls = new TreeMap<>();
    for (String item : flag.list()) {
      String[] parts = item.split("=", 2);
      if (parts.length < 2) {
        throw flag.expected("a list of NAME=URL");
      }
      Url url = flag.check(() -> Url.parse(parts[1]));
      // Members that were added and have not started are listed without a name.
      String key = parts[0].isEmpty() ? url.toString() : parts[0];
      if (urls.values().stream().anyMatch(each -> each.address().equals(url.address()))
          || urls.put(key, url) != null) {
        throw flag.error(
            item + " repeats a name or a URL; a member of the store has only one peer URL");
      }
    }
    return urls;
  }

  int ownId() {
    return urls.headMap(name).size() + 1;
  }

  Url own() {
    return Objects.requireNonNull(urls.get(name));
  }

  SortedMap<String, Address> addresses() {
    SortedMap<String, Address> addresses = new TreeMap<>();
    urls.forEach((member, url) -> addresses.put(member, url.address()));
    return addresses;
  }

  List<Named> inOrder() {
    return urls.entrySet().stream()
        .map(each -> new Named(Printable.line(each.getKey()), each.getValue().address()))
        .toList();
  }
}
