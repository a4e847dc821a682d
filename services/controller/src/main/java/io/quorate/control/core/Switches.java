package io.quorate.control.core;

import io.quorate.base.json.JsonText;
import io.quorate.control.ControlModule;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordMap;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.switchapp.Reaction;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The switches that are connected to this controller. */
final class Switches implements AppRunner.Effects {

  private final SwitchSession.Parts parts;
  private final Map<String, SwitchSession> byName = new LinkedHashMap<>();
  private final Map<SwitchConnection, SwitchSession> byConnection = new LinkedHashMap<>();

  /** Those whose owner has changed in the store. */
  private final Set<String> toReview = new LinkedHashSet<>();

  private boolean isRefreshScheduled;

  Switches(
      List<ControlModule> modules,
      List<Index> indexes,
      RecordMap stored,
      ControllerLeases leases,
      Committer committer,
      ControlLoop loop) {
    AppRunner tables = new AppRunner(modules, indexes, loop, this);
    this.parts =
        new SwitchSession.Parts(
            loop,
            stored,
            leases,
            committer,
            tables,
            new AuditTurns(loop, byName::size),
            this::refresh);
  }

  AppRunner tables() {
    return parts.tables();
  }

  Optional<SwitchSession> of(SwitchConnection connection) {
    return Optional.ofNullable(byConnection.get(connection));
  }

  void add(SwitchConnection connection, SwitchRecord described, List<InterfaceRecord> interfaces) {
    SwitchSession earlier = byName.get(described.name());
    if (earlier != null) {
      remove(earlier);
      if (!earlier.connection().equals(connection)) {
        earlier.connection().close();
      }
    }
    SwitchSession session = new SwitchSession(parts, connection, described, interfaces);
    byName.put(described.name(), session);
    byConnection.put(connection, session);
    session.start();
  }

  /** Ends a session, and leaves its switch to any controller that reaches it. */
  void remove(SwitchSession session) {
    session.end();
    byName.remove(session.name());
    byConnection.remove(session.connection());
    refreshSoon();
  }

  /** Gives up the switches that are no longer connected. */
  void release(Edit edit) {
    for (String key : List.copyOf(edit.under(Ownership.PREFIX).keySet())) {
      if (!byName.containsKey(key.substring(Ownership.PREFIX.length()))
          && edit.find(Ownership.class, key).filter(parts.leases()::isOwn).isPresent()) {
        edit.remove(key);
      }
    }
  }

  void closeAll() {
    for (SwitchSession session : List.copyOf(byName.values())) {
      remove(session);
      session.connection().close();
    }
  }

  /** Shows the apps a record that has changed in the store. */
  void changed(String key) {
    String[] words = key.split("/", 3);
    SwitchSession session = words.length > 1 ? byName.get(words[1]) : null;
    if (session != null && key.startsWith(InterfaceRecord.PREFIX) && session.contradicts(key)) {
      toReview.add(session.name());
    }
    if (session != null
        && (key.startsWith(InterfaceRecord.PREFIX) || key.startsWith(Overload.PREFIX))
        && session.overridesInterfaces()) {
      return;
    }
    tables().view().copy(key, parts.stored());
    if (session != null && key.startsWith(Ownership.PREFIX)) {
      toReview.add(session.name());
    } else if (key.startsWith(Binding.PREFIX)) {
      parts
          .stored()
          .find(Binding.class, key)
          .map(binding -> byName.get(binding.switchName()))
          .ifPresent(holder -> holder.touch(key.substring(Binding.PREFIX.length())));
    }
  }

  void reviewAll() {
    toReview.addAll(byName.keySet());
  }

  /** The store's records are those of one revision. */
  void reached() {
    List<String> names = List.copyOf(toReview);
    toReview.clear();
    names.stream().map(byName::get).filter(Objects::nonNull).forEach(SwitchSession::review);
    refreshSoon();
  }

  /** Changes that come together become one update. */
  @Override
  public void refreshSoon() {
    if (!isRefreshScheduled) {
      isRefreshScheduled = true;
      parts.loop().execute(this::refreshIfDue);
    }
  }

  void refreshIfDue() {
    if (isRefreshScheduled) {
      refresh();
    }
  }

  private void refresh() {
    isRefreshScheduled = false;
    for (Update update : tables().refresh()) {
      driving(update.switchName()).ifPresent(session -> session.tables().send(update));
    }
    byName.values().forEach(SwitchSession::confirmLater);
  }

  private Optional<SwitchSession> driving(String name) {
    return Optional.ofNullable(byName.get(name)).filter(SwitchSession::isDriving);
  }

  @Override
  public void send(PacketOut packet) {
    driving(packet.switchName()).ifPresent(session -> session.connection().send(packet));
  }

  @Override
  public void run(Command command) {
    driving(command.switchName()).ifPresent(session -> session.connection().run(command));
  }

  @Override
  public void write(List<Reaction.Write> writes) {
    PendingTransaction<Boolean> request =
        PendingTransaction.linearizable(edit -> {
          for (Reaction.Write write : writes) {
            String json = write.value();
            if (json == null) {
              edit.remove(write.key());
            } else {
              edit.put(write.key(), Objects.requireNonNullElse(JsonText.parse(json), json));
            }
          }
          return true;
        });
    parts
        .loop()
        .await(
            parts.committer().submit(request),
            _ -> {},
            reason -> parts.loop().report("an app's records are not stored: " + reason));
  }
}
