package io.quorate.fabric.flow;

import java.util.List;
import java.util.Locale;

/**
 * Reads what is sent to controllers: {@code CONTROLLER}, {@code CONTROLLER:100} and {@code
 * controller(max_len=100,reason=action,id=1)}.
 *
 * @param names a neighbour may be called "controller"
 */
record ControllerSyntax(Names names) {
  private static final int WHOLE = 0xffff;

  /** In the order of OpenFlow's numbers. */
  private static final List<String> REASONS =
      List.of("no_match", "action", "invalid_ttl", "action_set", "group", "packet_out");

  Action read(KeyValue item) {
    if (!item.hasValue() && names.port(item.key()).isPresent()) {
      return new Action.Output(FieldValue.port(item.key(), names));
    }
    int bytes = WHOLE;
    int reason = PacketIn.ACTION;
    int controller = 0;
    boolean list = item.text().indexOf('(') >= 0;
    if (item.hasValue() && !list) {
      bytes = FieldValue.numberTo("max_len", item.value(), WHOLE);
    }
    for (KeyValue part : list ? KeyValue.split(item.value()) : List.<KeyValue>of()) {
      switch (part.key().toLowerCase(Locale.ROOT)) {
        case "max_len" -> bytes = FieldValue.numberTo("max_len", part.value(), WHOLE);
        case "id" -> controller = FieldValue.numberTo("id", part.value(), 0xffff);
        case "reason" -> reason = number(part);
        default ->
            throw new FlowSyntaxException(
                "'" + part.text() + "' is not supported; controller takes max_len, reason and id");
      }
    }
    boolean plain = bytes == WHOLE && reason == PacketIn.ACTION && controller == 0;
    return plain
        ? new Action.Output(Ports.CONTROLLER)
        : new Action.ToController(bytes, reason, controller);
  }

  private static int number(KeyValue part) {
    int reason = REASONS.indexOf(part.value().toLowerCase(Locale.ROOT));
    if (reason < 0) {
      throw new FlowSyntaxException(
          "'" + part.text() + "': the reason must be one of " + String.join(", ", REASONS));
    }
    return reason;
  }

  /** How a reason is written. */
  static String reason(int number) {
    return number < REASONS.size() ? REASONS.get(number) : Integer.toString(number);
  }
}
