package io.quorate.openflow;

import io.quorate.fabric.flow.Match;
import io.quorate.openflow.PendingRequest.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Applies changes in an atomic bundle. Meters, and everything in OpenFlow 1.0, go one by one. */
final class Bundle {
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private static final int OPEN = 0;
  private static final int CLOSE = 2;
  private static final int COMMIT = 4;
  private static final int DISCARD = 6;
  private static final int ATOMIC_ORDERED = 3;
  private static final int ALL_TABLES = 0xff;

  private final OpenFlowConnection connection;
  private final Duration timeout;

  Bundle(OpenFlowConnection connection, Duration timeout) {
    this.connection = connection;
    this.timeout = timeout;
  }

  /** Throws {@link ChangeRefusedException} for the first change that the switch rejects. */
  void apply(List<Change> changes, List<Long> cookies) {
    List<Change> metersBefore = new ArrayList<>();
    List<Change> inside = new ArrayList<>();
    List<Change> metersAfter = new ArrayList<>();
    for (Change change : changes) {
      if (!change.isOfMeter()) {
        inside.add(change);
      } else if (change instanceof Change.DeleteMeter) {
        metersAfter.add(change);
      } else {
        metersBefore.add(change);
      }
    }
    oneByOne(metersBefore);
    if (connection.version() == OpenFlowVersion.V10) {
      oneByOne(inside);
    } else if (!inside.isEmpty() || !cookies.isEmpty()) {
      atomically(inside, cookies);
    }
    oneByOne(metersAfter);
  }

  private void oneByOne(List<Change> changes) {
    if (!changes.isEmpty()) {
      List<OpenFlowMessage> messages = changes.stream().map(this::encodable).toList();
      check(tell(messages), changes, 0);
    }
  }

  private void atomically(List<Change> changes, List<Long> cookies) {
    int number = NUMBERS.incrementAndGet();
    List<OpenFlowMessage> messages = new ArrayList<>();
    messages.add(control(number, OPEN));
    for (Change change : changes) {
      messages.add(new OpenFlowMessage.BundleAdd(number, ATOMIC_ORDERED, encodable(change)));
    }
    for (long cookie : cookies) {
      SwitchFlow all =
          new SwitchFlow(ALL_TABLES, 0, cookie, 0, 0, false, SwitchMatch.of(Match.ANY), List.of());
      OpenFlowMessage delete = new OpenFlowMessage.FlowMod(OpenFlowMessage.FlowCommand.DELETE, all);
      messages.add(new OpenFlowMessage.BundleAdd(number, ATOMIC_ORDERED, delete));
    }
    // One transaction id names a change while it is put in and when it is carried out, so errors
    // of both kinds are told here; what was refused must be known before the rest is committed.
    List<OpenFlowMessage> commit = List.of(control(number, CLOSE), control(number, COMMIT));
    List<Refusal> refusals =
        ReplyWait.forAnswer(
            connection.tellInTwo(messages, commit, List.of(control(number, DISCARD))),
            timeout,
            "a bundle of " + changes.size() + " changes");
    check(refusals, changes, 1);
  }

  private static OpenFlowMessage control(int number, int type) {
    return new OpenFlowMessage.BundleControl(number, type, ATOMIC_ORDERED);
  }

  private List<Refusal> tell(List<OpenFlowMessage> messages) {
    return ReplyWait.forAnswer(connection.tell(messages), timeout, messages.size() + " changes");
  }

  private void check(List<Refusal> refusals, List<Change> changes, int first) {
    if (refusals.isEmpty()) {
      return;
    }
    Refusal worst = refusals.getFirst();
    for (Refusal refusal : refusals) {
      int place = refusal.place() - first;
      if (place >= 0 && place < changes.size()) {
        worst = refusal;
        break;
      }
    }
    int place = worst.place() - first;
    String error = ErrorNames.text(connection.version(), worst.error());
    if (place < 0 || place >= changes.size()) {
      throw new OpenFlowException("the switch refused a bundle: " + error);
    }
    Change change = changes.get(place);
    throw new ChangeRefusedException(
        "the switch refused change %s of %s, %s: %s"
            .formatted(place + 1, changes.size(), change, error),
        change,
        worst.error().type(),
        worst.error().code());
  }

  /** Encodes on trial, so that an error is found before anything is sent. */
  private OpenFlowMessage encodable(Change change) {
    return encodable(change, connection.version());
  }

  static OpenFlowMessage encodable(Change change, OpenFlowVersion version) {
    OpenFlowMessage message = message(change);
    new MessageCodec(version)
        .write(ByteBufs.buffer(), new NumberedMessage(version.wire(), 0, message));
    return message;
  }

  static OpenFlowMessage message(Change change) {
    return switch (change) {
      case Change.AddFlow(SwitchFlow flow) ->
          new OpenFlowMessage.FlowMod(OpenFlowMessage.FlowCommand.ADD, flow);
      case Change.ModifyFlow(SwitchFlow flow) ->
          new OpenFlowMessage.FlowMod(OpenFlowMessage.FlowCommand.MODIFY_STRICT, flow);
      case Change.DeleteFlow(SwitchFlow flow) ->
          new OpenFlowMessage.FlowMod(
              OpenFlowMessage.FlowCommand.DELETE_STRICT, flow.doing(List.of()));
      case Change.AddGroup(SwitchGroup group) ->
          new OpenFlowMessage.GroupMod(OpenFlowMessage.EntryCommand.ADD, group);
      case Change.ModifyGroup(SwitchGroup group) ->
          new OpenFlowMessage.GroupMod(OpenFlowMessage.EntryCommand.MODIFY, group);
      case Change.DeleteGroup(SwitchGroup group) ->
          new OpenFlowMessage.GroupMod(
              OpenFlowMessage.EntryCommand.DELETE,
              new SwitchGroup(group.id(), group.type(), List.of()));
      case Change.AddMeter(SwitchMeter meter) ->
          new OpenFlowMessage.MeterMod(OpenFlowMessage.EntryCommand.ADD, meter);
      case Change.ModifyMeter(SwitchMeter meter) ->
          new OpenFlowMessage.MeterMod(OpenFlowMessage.EntryCommand.MODIFY, meter);
      case Change.DeleteMeter(SwitchMeter meter) ->
          new OpenFlowMessage.MeterMod(OpenFlowMessage.EntryCommand.DELETE, meter);
    };
  }
}
