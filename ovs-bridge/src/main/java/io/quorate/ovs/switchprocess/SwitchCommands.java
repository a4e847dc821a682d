package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonObject;
import io.quorate.paxos.Configuration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The commands of a switch process's control socket. They run on its event loop.
 *
 * <pre>
 *   {"do": "status"}
 *   {"do": "hand-over", "to": "S2"}          whoever leads, hand over to that switch's member
 *   {"do": "notice"}                         read the files again that tell what makes life hard,
 *                                            and who takes part
 *   {"do": "clock-jump", "ticks": -50}       the clock is set ahead or back
 *   {"do": "reconfigure", "place": 0, "sequence": 7, "configuration": "01…"}
 *                                            a member is asked to have its group changed
 *   {"do": "objection", "place": 0, "configuration": "01…"}
 *                                            why that could not follow now
 * </pre>
 */
public final class SwitchCommands {

  private final LiveInstances instances;
  private final Supplier<Map<String, Object>> status;
  private final Runnable notice;

  SwitchCommands(LiveInstances instances, Supplier<Map<String, Object>> status, Runnable notice) {
    this.instances = instances;
    this.status = status;
    this.notice = notice;
  }

  Map<String, Object> execute(JsonObject asked) {
    String what = asked.text("do");
    return switch (what) {
      case "status" -> status.get();
      case "hand-over" -> {
        instances.handOver(asked.text("to"));
        yield Map.of();
      }
      case "notice" -> {
        notice.run();
        yield Map.of();
      }
      case "clock-jump" -> {
        instances.jump((int) asked.number("ticks"));
        yield Map.of();
      }
      case "reconfigure" -> {
        Configuration next = ConfigurationText.read(asked.text("configuration"));
        instances.reconfigure((int) asked.number("place"), asked.number("sequence"), next);
        yield Map.of();
      }
      case "objection" -> {
        Configuration next = ConfigurationText.read(asked.text("configuration"));
        String why = instances.objection((int) asked.number("place"), next);
        yield why == null ? Map.of() : Map.of("objection", why);
      }
      default -> throw new IllegalArgumentException("cannot do \"" + what + "\"");
    };
  }
}
