package io.quorate.fabric.switchapp;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.pipeline.App;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Internal: the table of one app on one switch, which a {@link Snapshot} keeps current. */
public final class AppTable {

  private final App app;
  private final String switchName;
  private final EntryParser parser;
  private final Set<AppTable> changedTables;
  private final Contents contents = new Contents();
  private final SharedPieces sharedPieces = new SharedPieces();
  private final Map<Piece, BadFile> failures = new LinkedHashMap<>();
  private final Table writer;
  private final Piece root;
  private @Nullable Piece running;
  private int acceptedFlows;

  /** True if the app has read back what it added; then its pieces depend on each other. */
  private boolean indivisible;

  AppTable(Snapshot snapshot, App app, String switchName, EntryParser parser) {
    this.app = app;
    this.switchName = switchName;
    this.parser = parser;
    this.changedTables = snapshot.changedTables();
    this.writer = new Table(snapshot, app, switchName, this);
    this.root =
        new Piece(
            snapshot.dependencies(),
            this,
            Snapshot.TABLE_RANK,
            () -> snapshot.fill(app, switchName, writer));
    root.refresh();
  }

  public App app() {
    return app;
  }

  public String switchName() {
    return switchName;
  }

  /** Throws {@link BadFile} if the app has failed, or its table cannot be installed. */
  public void check() {
    AppErrors.guard(
        app,
        () -> {
          sharedPieces.sweep();
          contents.parse(parser);
          requireFilled();
          contents.check();
          return this;
        });
  }

  /** The number of entries at the last {@link #check}. */
  public int flows() {
    return contents.flows();
  }

  /** True if it had more entries at the last {@link #check} than at the last {@link #accept}. */
  public boolean hasGrown() {
    return contents.flows() > acceptedFlows;
  }

  /** As of the last {@link #check}. */
  public @Nullable Installed get(Object key) {
    return contents.get(key);
  }

  /** The keys under which something may have changed between {@link #accept} and {@link #check}. */
  public Set<Object> changedKeys() {
    return Collections.unmodifiableSet(contents.changed());
  }

  /** The caller has taken over the changes, which have passed {@link #check}. */
  public void accept() {
    contents.accept();
    acceptedFlows = contents.flows();
    changedTables.remove(this);
  }

  /** Ends the table: its code does not run again. */
  public void release() {
    root.release();
    sharedPieces.sweep();
    changedTables.remove(this);
  }

  /** Visits the keys in the order in which a computation from nothing adds them. */
  public void forEachKey(Consumer<Object> visitor) {
    visit(slot -> {
      Installed parsed = slot.parsed();
      if (parsed != null) {
        visitor.accept(parsed.key());
      }
    });
  }

  ParsedTable parsed() {
    check();
    Map<String, Flow> flows = new LinkedHashMap<>();
    List<Group> groups = new ArrayList<>();
    List<Meter> meters = new ArrayList<>();
    List<Long> cookies = new ArrayList<>();
    for (Contents.Slot slot : inOrder()) {
      switch (slot.parsed()) {
        case Installed.OfFlow(Flow flow) -> flows.put(slot.text(), flow);
        case Installed.OfGroup(Group group) -> groups.add(group);
        case Installed.OfMeter(Meter meter) -> meters.add(meter);
        case Installed.Learned(long cookie) -> cookies.add(cookie);
        case Installed.Announcement _, Installed.Warning _ -> {}
        case null -> throw new AssertionError("a checked table is parsed");
      }
    }
    return new ParsedTable(
        parser.names(), Collections.unmodifiableMap(flows), groups, meters, cookies);
  }

  void shareParsed(Map<String, Flow> with) {
    for (Contents.Slot slot : contents.slots()) {
      if (slot.source instanceof Table.Line line && slot.parsed() instanceof Installed.OfFlow of) {
        parser.share(line.text(), of.flow(), with);
      }
    }
  }

  private Set<Contents.Slot> inOrder() {
    Set<Contents.Slot> slots = new LinkedHashSet<>();
    visit(slots::add);
    return slots;
  }

  private void visit(Consumer<Contents.Slot> visitor) {
    root.visit(visitor);
    sharedPieces.visit(visitor);
  }

  Table writer() {
    return writer;
  }

  void requireFilled() {
    if (!failures.isEmpty()) {
      throw failures.values().iterator().next();
    }
  }

  // For Table.

  Piece running() {
    if (running == null) {
      throw new IllegalStateException("a table can be changed only while the controller fills it");
    }
    return running;
  }

  void add(Object source) {
    running().add(contents.add(source));
  }

  <T> List<T> added(Class<T> type) {
    indivisible = true;
    return inOrder().stream()
        .map(slot -> slot.source)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  // For Piece.

  SharedPieces sharedPieces() {
    return sharedPieces;
  }

  Dependencies.Computation runAgain(Dependencies.Computation piece) {
    return indivisible ? root : piece;
  }

  void fill(Piece piece, Runnable entries) {
    Piece outer = running;
    running = piece;
    try {
      AppErrors.guard(
          app,
          () -> {
            entries.run();
            return piece;
          });
    } finally {
      running = outer;
    }
  }

  void failed(Piece piece, BadFile failure) {
    failures.put(piece, failure);
  }

  void released(Piece piece) {
    failures.remove(piece);
    changedTables.add(this);
  }
}
