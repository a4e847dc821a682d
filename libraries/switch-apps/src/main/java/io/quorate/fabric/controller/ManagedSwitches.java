package io.quorate.fabric.controller;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Internal: carries a {@link Controller}'s output to the switches, real or simulated, in the {@link
 * UpdateOrder}. A switch that has connected, refused an update or been changed by somebody else is
 * read again and gets the difference.
 */
public final class ManagedSwitches {
  private static final Duration RETRY = Duration.ofSeconds(2);

  private final Controller apps;
  private final EventLoop loop;
  private final Duration auditInterval;
  private final UpdateOrder order;
  private final Map<String, Managed> switches = new LinkedHashMap<>();

  public ManagedSwitches(Controller apps, EventLoop loop, Duration auditInterval) {
    this.apps = apps;
    this.loop = loop;
    this.auditInterval = auditInterval;
    this.order = new UpdateOrder(apps);
    apps.enableCommands();
  }

  /** Adds a switch, which counts as disconnected. */
  public void add(String name, TableConnection connection) {
    switches.put(name, new Managed(name, connection));
  }

  public void remove(String name) {
    named(name).session.stop();
    switches.remove(name);
  }

  /** See {@link UpdateOrder#expect}. */
  public void expect(String name) {
    order.expect(name);
  }

  /** Report the switch's ports to the controller before its tables arrive. */
  public void connected(String name) {
    if (named(name).session.isStopped()) {
      named(name).start();
    }
  }

  /** For a simulated switch that is connected, and has its entries, from the start. */
  public void connectedAtOnce(String name, Entries installed, Consumer<Update> install) {
    atOnce(order.sync(name, installed), install);
    named(name).session.drive();
  }

  public void disconnected(String name) {
    named(name).session.stop();
    send(order.disconnected(name));
  }

  /** The switch has reported that a flow was deleted, and not by us. */
  public void flowLost(String name) {
    named(name).session.auditSoon();
  }

  /** True if the switch has confirmed all that the apps want of it. */
  public boolean isInStep(String name) {
    return named(name).session.isInStep()
        && !order.needsSync(name)
        && order.withheldKeys(name).isEmpty();
  }

  /** The flows, groups and meters that the switch has added, replaced or deleted for us. */
  public long changes(String name) {
    return named(name).changes;
  }

  /** Sends the updates, commands and packet-outs of the controller's last event. */
  public void send(Output output) {
    send(order.submit(output.updates()));
    apps.takeCommands().forEach(each -> driven(each.switchName()).ifPresent(to -> to.run(each)));
    output.packetOuts().forEach(each -> driven(each.switchName()).ifPresent(to -> to.send(each)));
  }

  /** Installs the updates of the controller's last event without using the connections. */
  public void installAtOnce(Output output, Consumer<Update> install) {
    order.submit(output.updates()).forEach(step -> atOnce(step, install));
  }

  private void atOnce(UpdateOrder.Step step, Consumer<Update> install) {
    install.accept(step.update());
    order.confirmed(step).forEach(next -> atOnce(next, install));
  }

  private Optional<TableConnection> driven(String name) {
    return Optional.of(named(name))
        .filter(each -> each.session.isDriving())
        .map(each -> each.connection);
  }

  private void send(List<UpdateOrder.Step> steps) {
    for (UpdateOrder.Step step : steps) {
      Managed to = named(step.update().switchName());
      if (to.session.isDriving()) {
        to.session.send(step.update());
        to.session.whenConfirmed(() -> {
          to.changes += step.update().size();
          if (step.awaited()) {
            send(order.confirmed(step));
          }
        });
      }
    }
  }

  private Managed named(String name) {
    return Objects.requireNonNull(switches.get(name), name);
  }

  private final class Managed implements TableSession.Owner {
    private final String name;
    private final TableConnection connection;
    private final TableSession session;

    private String lastFailure = "";
    private int starts;
    private long changes;

    Managed(String name, TableConnection connection) {
      this.name = name;
      this.connection = connection;
      this.session = new TableSession(connection, loop, auditInterval, this);
    }

    void start() {
      starts++;
      session.start(wanted());
    }

    @Override
    public Entries wanted() {
      return order.wanted(name);
    }

    @Override
    public Update lacking(Entries installed) {
      Update all = apps.sync(name, installed);
      Set<Flow.Key> withheld = order.withheldKeys(name);
      return all.withFlows(
          all.add().flows().stream().filter(flow -> !withheld.contains(flow.key())).toList(),
          all.remove().flows().stream().filter(flow -> !withheld.contains(flow.key())).toList());
    }

    @Override
    public void sync(Entries installed) {
      UpdateOrder.Step step = order.sync(name, installed);
      send(List.of(step));
      int size = step.update().size();
      session.whenConfirmed(() -> {
        lastFailure = "";
        loop.report(name + " is synchronised: " + size + (size == 1 ? " change" : " changes"));
      });
    }

    @Override
    public void differs() {
      start();
    }

    /**
     * Tries again at once: one refusal may only mean that somebody else has just changed the
     * switch. While the failure lasts, other updates are still sent.
     */
    @Override
    public void failed(String reason) {
      if (!reason.equals(lastFailure)) {
        loop.report(name + ": " + reason);
      }
      int failed = starts;
      loop.after(
          lastFailure.isEmpty() ? Duration.ZERO : RETRY,
          () -> {
            if (failed == starts && !session.isStopped()) {
              start();
            }
          });
      lastFailure = reason;
      send(order.disconnected(name));
    }
  }
}
