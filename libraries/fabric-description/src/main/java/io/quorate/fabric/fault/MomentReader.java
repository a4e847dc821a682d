package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Tenant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads moments of a run, and times after them: {@code when S2 first leads + 3ms}. */
final class MomentReader {

  /**
   * A moment and a time after it.
   *
   * @param laterNs 0 for the moment itself
   */
  record Read(Moment moment, long laterNs) {}

  private static final String NTH = "(?: for the (\\w+) time)?";
  private static final String GROUP = "(?: in group (\\d{1,5}))?";
  private static final Pattern WHEN = pattern("when (.*)");
  private static final Pattern LATER =
      pattern("(.*(?:leads|time|decided|begins|ends| group \\d{1,5})) ?\\+ ?(.*)");
  private static final Pattern LEADS = pattern("(\\S+)(?: first)? leads" + NTH + GROUP);
  private static final Pattern DECIDED = pattern("slot (\\d{1,18}) is decided" + GROUP);
  private static final Pattern FAULT = pattern("(.+) (begins|ends)" + NTH);
  private static final Pattern NUMBERED = pattern("([1-9]\\d{0,8})(?:st|nd|rd|th)");
  private static final List<String> IN_WORDS = List.of("first", "second", "third");
  private static final String KNOWN =
      "write a time, or something like when S2 first leads, when S2 leads for the 2nd time,"
          + " when slot 40 is decided, or when crash S1 ends";

  private final List<PaxosGroup> groups;

  MomentReader(FaultNames names) {
    this.groups = names.fabric().services().stream().map(Tenant::group).toList();
  }

  private static Pattern pattern(String text) {
    return Pattern.compile(text, Pattern.CASE_INSENSITIVE);
  }

  /** True if the entry is a moment rather than a time. */
  static boolean isOne(Entry entry) {
    return WHEN.matcher(text(entry)).matches();
  }

  private static String text(Entry entry) {
    return entry.text("a time, like 1s, or a moment").strip().replaceAll("\\s+", " ");
  }

  /** The leading {@code when} is optional. */
  Read read(Entry entry) {
    Matcher when = WHEN.matcher(text(entry));
    String all = when.matches() ? when.group(1) : text(entry);
    Matcher later = LATER.matcher(all);
    return later.matches()
        ? new Read(
            moment(entry, later.group(1)),
            Units.timeNs(entry::bad, later.group(2), 0, FaultNames.TIME_NS_MAX))
        : new Read(moment(entry, all), 0);
  }

  private Moment moment(Entry entry, String text) {
    Matcher leads = LEADS.matcher(text);
    if (leads.matches()) {
      PaxosGroup group = group(entry, leads.group(3));
      return new Moment.Leads(
          named(group), member(entry, leads.group(1), group), times(entry, leads.group(2)));
    }
    Matcher decided = DECIDED.matcher(text);
    if (decided.matches()) {
      int group = named(group(entry, decided.group(2)));
      return new Moment.Decided(group, Long.parseLong(decided.group(1)));
    }
    Matcher fault = FAULT.matcher(text);
    if (fault.matches()) {
      int times = times(entry, fault.group(3));
      return fault.group(2).toLowerCase(Locale.ROOT).equals("begins")
          ? new Moment.Begins(fault.group(1), times)
          : new Moment.Ends(fault.group(1), times);
    }
    throw entry.bad(Entry.quoted(text) + " is not a moment of a run", KNOWN);
  }

  private static String member(Entry entry, String name, PaxosGroup group) {
    if (!group.members().contains(name)) {
      throw entry.bad(
          Entry.quoted(name) + " is not a member of Paxos group " + group.id(),
          Nearest.advice(name, group.members(), "its members are"));
    }
    return name;
  }

  private PaxosGroup group(Entry entry, @Nullable String id) {
    if (groups.isEmpty()) {
      throw entry.bad(
          "a plain network has no leader and no slots",
          "write a time, or something like when crash S1 ends");
    }
    return id == null
        ? groups.getFirst()
        : groups.stream()
            .filter(each -> each.id() == Integer.parseInt(id))
            .findFirst()
            .orElseThrow(() ->
                entry.bad(
                    "there is no group " + id,
                    "the groups are " + groups.stream().map(PaxosGroup::id).toList()));
  }

  private int named(PaxosGroup group) {
    return group.equals(groups.getFirst()) ? Moment.FIRST_GROUP : group.id();
  }

  private static int times(Entry entry, @Nullable String word) {
    if (word == null) {
      return 1;
    }
    Matcher numbered = NUMBERED.matcher(word);
    int index = IN_WORDS.indexOf(word.toLowerCase(Locale.ROOT));
    if (!numbered.matches() && index < 0) {
      throw entry.bad(
          Entry.quoted(word) + " is not an ordinal number", "write 1st, 2nd, 3rd, 4th …");
    }
    return numbered.matches() ? Integer.parseInt(numbered.group(1)) : index + 1;
  }
}
