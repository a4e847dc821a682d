package io.quorate.fabric.fault;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Tenant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A placeholder for a member in a fault's target, such as {@code leader in group 2}.
 *
 * @param groups the Paxos groups whose members can have the role. Only the role {@code previous},
 *     the member that the previous fault has hit, can span several groups
 */
record Role(Kind kind, List<PaxosGroup> groups) {

  enum Kind {
    LEADER,
    FOLLOWER,
    PREVIOUS
  }

  static final List<String> WORDS = List.of("leader", "follower", "previous");

  private static final Pattern SYNTAX =
      Pattern.compile("(leader|follower)(?: in group (\\d{1,5}))?|previous");

  /**
   * Parses a role such as {@code leader}. Returns null for any other text, and if the fabric has a
   * node of that name.
   */
  static @Nullable Role parse(String text, Fabric fabric) {
    return fabric.hasPaxos() ? parse(text, fabric, fabric.group().id()) : null;
  }

  /**
   * Parses a fault's target as a role, such as {@code leader in group 2}; null if it is no role.
   * {@code defaultGroup} is the Paxos group to use if the text names none.
   */
  static @Nullable Role parse(String text, Fabric fabric, int defaultGroup) {
    Matcher found = SYNTAX.matcher(text);
    if (!found.matches() || isNode(text, fabric)) {
      return null;
    }
    List<PaxosGroup> all = fabric.services().stream().map(Tenant::group).toList();
    if (found.group(1) == null) {
      return new Role(Kind.PREVIOUS, all);
    }
    int id = found.group(2) == null ? defaultGroup : Integer.parseInt(found.group(2));
    List<PaxosGroup> named = all.stream().filter(each -> each.id() == id).toList();
    return named.isEmpty()
        ? null
        : new Role(Kind.valueOf(found.group(1).toUpperCase(Locale.ROOT)), named);
  }

  /**
   * True if the text has the syntax of a role, such as {@code leader in group 2}. The group need
   * not exist.
   */
  static boolean isSpelled(String text) {
    return SYNTAX.matcher(text).matches();
  }

  static boolean isNode(String name, Fabric fabric) {
    return fabric.switches().stream().anyMatch(each -> each.name().equals(name))
        || fabric.hosts().stream().anyMatch(each -> each.name().equals(name));
  }

  /**
   * Returns the names of all Paxos members that could ever have this role, such as the leader's.
   */
  List<String> members() {
    return groups.stream().flatMap(each -> each.members().stream()).distinct().toList();
  }
}
