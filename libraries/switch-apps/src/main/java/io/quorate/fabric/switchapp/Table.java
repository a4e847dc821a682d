package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.base.random.TextDigest;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.pipeline.App;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Collects the entries of one app on one switch. Matches and actions are text in {@code ovs-ofctl}
 * syntax ({@code docs/files/flows.md}). The methods that return a string return actions.
 */
public final class Table {

  /** The cookie of an app's entries. */
  public static final long COOKIE = 0xa990;

  /** An app's first meter has this id plus the number of its table. */
  public static final int FIRST_METER = 1000;

  /** The further meters of an app have this id, plus 100 for each table, plus their number. */
  private static final int FURTHER_METERS = 40_000;

  private static final int METERS_PER_APP = 100;

  /** The upper half of the cookie of a learned entry; the lower half is a digest. */
  private static final long LEARNED = 0xa991;

  private static final int GOTO_PRIORITY_MAX = 99;

  /** An entry before it is parsed. */
  public record Line(long cookie, String text) {}

  private final Snapshot snapshot;
  private final App app;
  private final String switchName;
  private final AppTable table;

  Table(Snapshot snapshot, App app, String switchName, AppTable table) {
    this.table = table;
    this.snapshot = snapshot;
    this.app = app;
    this.switchName = switchName;
  }

  /**
   * Adds an entry.
   *
   * <p>Entries whose action is {@code drop} order the updates of different switches: the controller
   * removes one only after the other switches have confirmed the new ones of this table. So an app
   * that closes both directions of a link with such entries, at both ends, has closed the old link
   * before a new one opens.
   *
   * @param priority up to 65535; the highest wins, and the gotos have 1 to 99
   * @param match empty for all packets
   * @param actions in order; empty strings are skipped
   */
  public void add(int priority, String match, String... actions) {
    addWithCookie(COOKIE, priority, match, actions);
  }

  /** As {@link #add}, for entries that a tool should find by a cookie of their own. */
  public void addWithCookie(long cookie, int priority, String match, String... actions) {
    String head =
        "cookie=0x" + Long.toHexString(cookie) + ",table=" + app.table() + ",priority=" + priority;
    table.add(new Line(cookie, join(head, match, "actions=" + join(actions))));
  }

  void add(Group group) {
    table.add(new Installed.OfGroup(group));
  }

  void add(Flow flow) {
    table.add(flow);
  }

  /**
   * Runs code that adds entries, as a piece of the table. When something changes that only this
   * piece has read from the view, the controller runs only this piece again. When the code around
   * it runs again, so does the piece; it may therefore use that code's variables, but must not
   * change them or what they refer to. Pieces may contain pieces.
   */
  public void piece(Runnable entries) {
    table.running().addPiece(entries);
  }

  /**
   * A piece that the table has once, for as long as any other piece asks for it by this key. It
   * does not run again with the code around it, so the key must stand for all that it captures. It
   * must not ask for itself, directly or through others.
   */
  public void sharedPiece(String key, Runnable entries) {
    table.running().addSharedPiece(key, entries);
  }

  /** A {@link #piece} for each port of this switch. The caller does not depend on the ports. */
  public void forEachPort(Consumer<Port> entries) {
    Scene scene = snapshot.scene();
    piece(() -> {
      for (int number : scene.portNumbers(switchName)) {
        piece(() -> entries.accept(scene.port(switchName, number).orElseThrow()));
      }
    });
  }

  /** A {@link #piece} for each distinct fact of a type. The caller does not depend on the facts. */
  public <F extends Record> void forEachFact(Class<F> type, Consumer<F> entries) {
    table.running().addPieces(snapshot.scene().facts().items(type), entries);
  }

  /**
   * A {@link #piece} for each stored key with this prefix, which gets the whole key and its value.
   * The caller does not depend on the store.
   */
  public void forEachStored(String prefix, BiConsumer<String, String> entries) {
    StoreView store = snapshot.store(app.name());
    forEachKey(prefix, key -> entries.accept(key, Objects.requireNonNull(store.get(key))));
  }

  /** As {@link #forEachStored}, but a piece does not depend on its key's value. */
  void forEachKey(String prefix, Consumer<String> entries) {
    table.running().addPieces(snapshot.store(app.name()).keys(prefix), entries);
  }

  /** Adds a group in {@code ovs-ofctl add-group} syntax; its id must be unique on the switch. */
  public void addGroup(String group) {
    table.add(new Contents.GroupText(group));
  }

  /**
   * Sends a frame, such as a gratuitous ARP, out of a port when the table begins to ask for it, and
   * again after each connection to the switch. Only {@code quorate control} sends these.
   */
  public void announce(int port, byte[] frame) {
    table.add(new Installed.Announcement(port, HexFormat.of().formatHex(frame)));
  }

  /** Tells the user, once, of a setting that has no effect but harms nothing else. */
  public void warn(String line) {
    table.add(new Installed.Warning(app.name(), line));
  }

  /** Joins conditions or actions with commas, skipping the empty ones. */
  public static String join(String... parts) {
    StringJoiner joined = new StringJoiner(",");
    for (String part : parts) {
      if (!part.isEmpty()) {
        joined.add(part);
      }
    }
    return joined.toString();
  }

  /** The names of the apps under {@code goto:}. */
  public List<String> gotos() {
    return app.gotos();
  }

  /** Continues in an app under {@code goto:}, given by name or kind. Must be the last action. */
  public String goTo(String name) {
    return "goto_table:" + gotoTable(name);
  }

  /** As {@link #goTo}, but comes back; so it may be followed by actions, or be in a clone. */
  public String call(String name) {
    return "resubmit(," + gotoTable(name) + ")";
  }

  /** True if {@link #goTo} accepts the name. */
  public boolean canGoTo(String name) {
    return find(app.gotos(), name).isPresent();
  }

  /** Runs the table of an app under {@code lookup:}, given by name or kind, and comes back. */
  public String lookUp(String name) {
    return "resubmit(," + lookupTable(name) + ")";
  }

  /** True if {@link #lookUp} accepts the name. */
  public boolean canLookUp(String name) {
    return find(app.lookups(), name).isPresent();
  }

  /** The number of this table, for an action such as {@code ct(table=…)}. */
  public int number() {
    return app.table();
  }

  /** Searches this table again and comes back. Change a {@link #register} first, or it loops. */
  public String resubmit() {
    return "resubmit(," + app.table() + ")";
  }

  /**
   * Continues in the app that gets the packets which no app asks for: the first under {@code goto:}
   * that wants all packets, or else the last that has a goto of its own.
   */
  public String next() {
    return goTo(nextName());
  }

  String nextName() {
    return nextApp()
        .orElseThrow(() ->
            AppErrors.refusal(
                "none of the following apps accepts all packets", "add one to its \"goto\""));
  }

  /** True if there is an app for {@link #next}. */
  public boolean hasNext() {
    return nextApp().isPresent();
  }

  private Optional<String> nextApp() {
    return wantingAll().stream()
        .findFirst()
        .or(() ->
            gotos().reversed().stream()
                .filter(name -> !snapshot.app(name).gotos().isEmpty())
                .findFirst());
  }

  private List<String> wantingAll() {
    return gotos().stream().filter(name -> snapshot.wantsAll(name, switchName)).toList();
  }

  /**
   * Sends each app under {@code goto:} the packets that it {@linkplain SwitchApp#wants wants}. An
   * earlier app wins over a later one, and an app that wants all packets comes last.
   *
   * @param actions run before each goto; may be empty
   */
  public void addWantedGotos(String actions) {
    piece(() -> addGotosForWants(actions));
  }

  private void addGotosForWants(String actions) {
    int priority = GOTO_PRIORITY_MAX;
    for (String name : gotos()) {
      for (String match : snapshot.wants(name, switchName)) {
        if (!match.isEmpty()) {
          add(priority, match, actions, goTo(name));
        }
      }
      priority = Math.max(2, priority - 1);
    }
    wantingAll().stream().findFirst().ifPresent(name -> add(1, "", actions, goTo(name)));
  }

  /**
   * For an app whose entries never call {@link #goTo}: refuses a goto that no packet would take.
   */
  public void refuseUnusedGotos() {
    List<String> rest = wantingAll();
    if (rest.size() > 1) {
      throw AppErrors.refusal(
          "%s would get no packets, because %s takes them all"
              .formatted(Entry.quoted(rest.get(1)), Entry.quoted(rest.getFirst())),
          "put one after the other");
    }
  }

  /** The app's register of this name. All apps together can have 16, or 15 beside Paxos. */
  public Register register(String name) {
    return snapshot.register(app.name(), name);
  }

  /**
   * A {@code learn} action that adds entries to this table. The controller deletes these entries
   * when the table no longer has an action with the same scope and arguments.
   *
   * @param scope any text that names what the entries depend on; {@code limit} counts per scope
   * @param arguments as in ovs-actions(7), without {@code table} and {@code cookie}
   */
  public String learn(String scope, String... arguments) {
    String text = join(arguments);
    long cookie = addLearned(scope, text);
    return "learn(table="
        + app.table()
        + ",cookie=0x"
        + Long.toHexString(cookie)
        + ","
        + text
        + ")";
  }

  long addLearned(String scope, String arguments) {
    long digest = TextDigest.of(app.table() + "\n" + scope + "\n" + arguments);
    long cookie = LEARNED << Integer.SIZE | digest >>> Integer.SIZE;
    table.add(new Installed.Learned(cookie));
    return cookie;
  }

  /** True for the cookies that {@link #learn} gives to entries. */
  public static boolean isLearned(long cookie) {
    return cookie >>> Integer.SIZE == LEARNED;
  }

  /** As {@link #limit(int, int)} with the app's meter 0. */
  public String limit(int perSecond) {
    return limit(0, perSecond);
  }

  /**
   * Drops the packets beyond a rate. Must be the first action.
   *
   * @param meter 0 to 99; on each switch, the app's entries with the same number share the rate
   */
  public String limit(int meter, int perSecond) {
    return "meter:" + addMeter(meter, perSecond);
  }

  long addMeter(int meter, int perSecond) {
    if (meter < 0 || meter >= METERS_PER_APP) {
      throw AppErrors.refusal("there is no meter " + meter, "use 0 to " + (METERS_PER_APP - 1));
    }
    long id =
        meter == 0
            ? FIRST_METER + app.table()
            : FURTHER_METERS + METERS_PER_APP * app.table() + meter;
    if (perSecond < 1) {
      throw badRate(perSecond);
    }
    List<Meter.Band> bands = List.of(new Meter.Band(perSecond, 0));
    table.add(new Installed.OfMeter(new Meter(id, Meter.Unit.PKTPS, bands)));
    return id;
  }

  static IllegalArgumentException badRate(long perSecond) {
    return AppErrors.refusal(
        "a limit of " + perSecond + " packets a second",
        "use one positive rate in all entries of a meter");
  }

  /** True for the ids that {@link #limit} gives to meters. */
  public static boolean isAppMeter(long id) {
    return (id >= FIRST_METER && id <= FIRST_METER + Flow.TABLE_MAX)
        || (id > FURTHER_METERS && id < FURTHER_METERS + METERS_PER_APP * (Flow.TABLE_MAX + 1));
  }

  int gotoTable(String name) {
    return target(app.gotos(), name, "goto").table();
  }

  int lookupTable(String name) {
    return target(app.lookups(), name, "lookup").table();
  }

  private App target(List<String> names, String name, String key) {
    return find(names, name).orElseThrow(() -> new AppErrors.MissingEdge(name, key));
  }

  private Optional<App> find(List<String> names, String name) {
    return names.contains(name)
        ? Optional.of(snapshot.app(name))
        : names.stream()
            .map(snapshot::app)
            .filter(each -> each.kind().equalsIgnoreCase(name))
            .findFirst();
  }

  /** The entries added so far. */
  public List<Line> lines() {
    return table.added(Line.class);
  }

  /** The groups added so far. */
  public List<String> groups() {
    return table.added(Contents.GroupText.class).stream().map(Contents.GroupText::text).toList();
  }
}
