package io.quorate.control.core;

import io.quorate.base.file.BadFile;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordMap;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.controller.TableSession;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a switch. The controller claims a switch that has no owner, takes the master
 * role, and then keeps its tables with a {@link TableSession}.
 */
final class SwitchSession implements TableSession.Owner {

  /** The parts of the controller that all sessions use. */
  record Parts(
      ControlLoop loop,
      RecordMap stored,
      ControllerLeases leases,
      Committer committer,
      AppRunner tables,
      AuditTurns audits,
      Runnable refresh) {}

  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final Duration AUDIT_INTERVAL = Duration.ofMinutes(1);

  private enum Phase {
    STANDING_BY,
    /** Until the switch has told its generation; after a failure, it is asked a second later. */
    RESTING,
    ASKING_FOR_ROLE,
    READING,
    DRIVING,
    ENDED
  }

  private final Parts parts;
  private final String name;
  private final SwitchConnection connection;
  private final TableSession tables;
  private final SwitchReport report;

  /** Ports whose binding or interface has changed since the last update. */
  private final Set<String> touchedPorts = new LinkedHashSet<>();

  private BfdSessions bfd;
  private Phase phase = Phase.RESTING;

  /** Answers to the calls of an earlier attempt are ignored. */
  private int attempt;

  /** The latest that the switch is known to have seen; empty until it has said so. */
  private OptionalLong switchGeneration = OptionalLong.empty();

  /** That of the role that this session has asked for. */
  private long generation;

  /** See {@link #standIn}. It lasts until the store has granted the switch to somebody. */
  private boolean isStandingIn;

  private boolean isSynced;
  private long waitSent;
  private long waitConfirmed;
  private List<String> closedSent = List.of();
  private boolean isWriting;
  private boolean mustWriteAgain;

  SwitchSession(
      Parts parts,
      SwitchConnection connection,
      SwitchRecord described,
      List<InterfaceRecord> interfaces) {
    this.parts = parts;
    this.name = described.name();
    this.connection = connection;
    this.tables = new TableSession(connection, parts.loop(), AUDIT_INTERVAL, this);
    this.report = new SwitchReport(described, interfaces);
    this.bfd = new BfdSessions(parts, name, connection);
  }

  String name() {
    return name;
  }

  SwitchConnection connection() {
    return connection;
  }

  TableSession tables() {
    return tables;
  }

  boolean isDriving() {
    return phase == Phase.DRIVING;
  }

  /** True while the apps see this switch's own interfaces, and this owner's {@link Overload}. */
  boolean overridesInterfaces() {
    return phase == Phase.READING || phase == Phase.DRIVING;
  }

  void start() {
    await(
        connection.generation(),
        seen -> {
          switchGeneration = OptionalLong.of(seen);
          phase = Phase.STANDING_BY;
          review();
        });
  }

  /** Acts on what the store says of the switch's owner. */
  void review() {
    if (phase == Phase.ENDED || phase == Phase.RESTING) {
      return;
    }
    if (!parts.leases().isRegistered()) {
      standIn();
      return;
    }
    Optional<Ownership> own = ownIn(parts.stored());
    isStandingIn &= own.isEmpty() && mayStandIn();
    if (own.isEmpty() && phase != Phase.STANDING_BY && !isStandingIn) {
      parts.loop().report("switch " + name + " has passed to another controller");
      standBy();
    }
    own.map(Ownership::generation)
        .filter(granted -> granted != generation && granted >= switchGeneration.orElseThrow())
        .ifPresent(this::askForRole);
    write();
  }

  /**
   * A store that refuses every write can grant no switch, so a controller that starts then drives
   * those that no other can have. It uses the last generation that was granted to anybody; any
   * later grant therefore fences it.
   */
  private void standIn() {
    long latest = Counter.read(parts.stored(), Counter.GENERATION);
    if (!mayStandIn()) {
      standBy();
    } else if (phase == Phase.STANDING_BY
        && parts.committer().isRefusing()
        && latest >= switchGeneration.orElseThrow()) {
      isStandingIn = true;
      askForRole(latest);
    }
  }

  /** True if the switch was this controller's before its restart, or there is no other. */
  private boolean mayStandIn() {
    return parts.stored().get(SwitchRecord.key(name)) != null
        && parts
            .stored()
            .find(Ownership.class, Ownership.key(name))
            .map(parts.leases()::hasOwnName)
            .orElse(!parts.leases().hasPeers());
  }

  private Optional<Ownership> ownIn(RecordSet records) {
    return records.find(Ownership.class, Ownership.key(name)).filter(parts.leases()::isOwn);
  }

  private void askForRole(long granted) {
    standBy();
    phase = Phase.ASKING_FOR_ROLE;
    generation = granted;
    report.doubt(parts.stored());
    await(
        connection.becomeMaster(granted),
        isMaster -> {
          if (isMaster) {
            read();
          } else {
            failed("it has seen a later controller");
          }
        });
  }

  private void read() {
    phase = Phase.READING;
    bfd = new BfdSessions(parts, name, connection);
    RecordMap view = parts.tables().view();
    report.keysWith(view).forEach(key -> view.set(key, report.json(key)));
    // The switch dumps its tables while the apps run.
    tables.start(Entries.NONE);
    try {
      parts.tables().add(name);
    } catch (BadFile e) {
      failed(e.getMessage());
    }
  }

  @Override
  public Entries wanted() {
    return parts.tables().desired(name);
  }

  @Override
  public Update lacking(Entries installed) {
    return parts.tables().since(name, installed);
  }

  @Override
  public void sync(Entries installed) {
    parts.refresh().run();
    phase = Phase.DRIVING;
    touchedPorts.addAll(parts.stored().ids(Binding.BY_SWITCH, name));
    tables.send(lacking(installed));
    tables.whenConfirmed(() -> parts.loop().report("switch " + name + " is up to date"));
    confirmLater();
  }

  void touch(String portId) {
    if (isDriving()) {
      touchedPorts.add(portId);
    }
  }

  /** All updates so far have been sent: once the switch confirms them, the store may say so. */
  void confirmLater() {
    if (!isDriving()) {
      return;
    }
    boolean hasSessions = bfd.bringInStep();
    if (parts.tables().hasAnnouncements(name)) {
      // One that waited in a broken connection could arrive after its address has moved on.
      tables.whenConfirmed(() -> parts.tables().takeAnnouncements(name).forEach(connection::send));
    }
    if (parts.tables().isFailing(name)) {
      tables.whenConfirmed(() -> setSynced(false));
      return;
    }
    long waited = hasSessions ? Counter.read(parts.stored(), Counter.WAIT) : waitSent;
    RecordMap view = parts.tables().view();
    List<String> closed = Overload.closedProjects(view, name);
    if (isSynced && touchedPorts.isEmpty() && waited == waitSent && closed.equals(closedSent)) {
      return;
    }
    Map<String, Binding> bindings = new LinkedHashMap<>();
    for (String portId : touchedPorts) {
      view.find(Binding.class, Binding.key(portId))
          .filter(binding -> binding.switchName().equals(name))
          .ifPresent(each -> bindings.put(portId, each.withInstalled(each.ofport(view::get))));
    }
    touchedPorts.clear();
    waitSent = waited;
    closedSent = closed;
    tables.whenConfirmed(() -> {
      report.confirm(bindings, closed);
      waitConfirmed = waited;
      setSynced(true);
    });
  }

  private void setSynced(boolean synced) {
    isSynced = synced;
    write();
  }

  void interfaceChanged(String interfaceName, @Nullable InterfaceRecord changed) {
    String key = InterfaceRecord.key(name, interfaceName);
    report.set(key, changed);
    bfd.interfaceChanged(interfaceName, changed != null);
    if (overridesInterfaces()) {
      parts.tables().view().set(key, report.json(key));
      parts.stored().ids(Binding.BY_INTERFACE, name + "/" + interfaceName).forEach(this::touch);
    }
    review();
  }

  /**
   * The store has another record of an interface. Returns true if that must be corrected: a commit
   * of an earlier session may arrive after this one has compared the records.
   */
  boolean contradicts(String key) {
    return (phase == Phase.ASKING_FOR_ROLE || overridesInterfaces())
        && report.doubt(key, parts.stored());
  }

  @Override
  public long reserveAuditNs() {
    return parts.audits().reserveNs();
  }

  /** The role is asked for again, since whoever changed the tables may have taken it. */
  @Override
  public void differs() {
    parts.loop().report("somebody else has changed the flows of switch " + name);
    askForRole(generation);
    write();
  }

  /** Brings the store up to date, with at most one transaction at a time. */
  private void write() {
    mustWriteAgain = isWriting;
    if (isWriting) {
      return;
    }
    isWriting = true;
    parts
        .loop()
        .await(
            parts.committer().submit(PendingTransaction.upkeep(this::writeTo)),
            isOwner -> {
              isWriting = false;
              if (isOwner) {
                report.forgetWritten(parts.stored());
              }
              if (mustWriteAgain || (isOwner && !report.isEmpty())) {
                write();
              }
            },
            reason -> {
              parts.loop().report("switch " + name + " cannot be recorded: " + reason);
              parts
                  .loop()
                  .after(
                      RETRY,
                      () -> {
                        isWriting = false;
                        write();
                      });
            });
  }

  /** Returns false if the switch is not ours. */
  private boolean writeTo(Edit edit) {
    String key = Ownership.key(name);
    Optional<Ownership> own = ownIn(edit);
    if (phase == Phase.ENDED
        || switchGeneration.isEmpty()
        || (own.isEmpty() && edit.get(key) != null)) {
      return false;
    }
    long seen = switchGeneration.orElseThrow();
    if (own.isEmpty() || own.get().generation() < seen) {
      report.doubt(edit);
      report.write(edit);
      long next = Counter.raise(edit, Counter.GENERATION, seen);
      edit.put(key, parts.leases().ownership(next, false, 0));
    } else {
      long waited = report.write(edit) ? waitConfirmed : own.get().waited();
      edit.put(key, parts.leases().ownership(own.get().generation(), isSynced, waited));
    }
    return true;
  }

  @Override
  public void failed(String reason) {
    parts.loop().report("switch " + name + " is out of date: " + reason);
    standBy();
    phase = Phase.RESTING;
    write();
    int rested = attempt;
    parts.loop().after(RETRY, () -> during(rested, this::start));
  }

  private void standBy() {
    if (overridesInterfaces()) {
      parts.tables().remove(name);
      RecordMap view = parts.tables().view();
      report.keysWith(parts.stored()).forEach(key -> view.set(key, parts.stored().get(key)));
      view.set(Overload.key(name), parts.stored().get(Overload.key(name)));
    }
    attempt++;
    phase = Phase.STANDING_BY;
    generation = 0;
    isSynced = false;
    tables.stop();
    touchedPorts.clear();
  }

  void end() {
    standBy();
    phase = Phase.ENDED;
  }

  private <T> void await(CompletableFuture<T> answer, Consumer<T> next) {
    int asked = attempt;
    parts
        .loop()
        .await(
            answer,
            value -> during(asked, () -> next.accept(value)),
            reason -> during(asked, () -> failed(reason)));
  }

  private void during(int started, Runnable step) {
    if (started == attempt) {
      step.run();
    }
  }
}
