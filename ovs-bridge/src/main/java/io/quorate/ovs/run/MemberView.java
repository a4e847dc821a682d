package io.quorate.ovs.run;

import io.quorate.base.json.JsonObject;
import io.quorate.fabric.operate.Operator;
import io.quorate.ovs.switchprocess.ConfigurationText;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.wire.ConfigurationBytes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An operator's view of a live member, based on the latest status of its switch process. */
record MemberView(SwitchFaultInjector switches, String switchName, JsonObject instance)
    implements Operator.Leader {

  int node() {
    return (int) instance.number("node");
  }

  boolean leads() {
    return instance.flag("leads");
  }

  /** The ballot that it has promised, packed. */
  long ballot() {
    return instance.number("ballot");
  }

  /** The configuration that governs the slot which it delivers next. */
  Configuration inForce() {
    return ConfigurationText.read(instance.text("configuration"));
  }

  @Override
  public Configuration newest() {
    return ConfigurationText.read(instance.text("newest-configuration"));
  }

  @Override
  public boolean isInForce() {
    return inForce().version() == newest().version();
  }

  /** Number of the operator's request that it answered last; 0 if none. */
  long answered() {
    return instance.number("answered");
  }

  /** That answer, if it was a refusal. */
  @Nullable Refusal refusal() {
    return instance.has("refusal")
        ? new Refusal(
            0,
            answered(),
            Refusal.Reason.valueOf(instance.text("refusal")),
            0,
            instance.number("horizon"))
        : null;
  }

  @Override
  public @Nullable String objection(Configuration next) {
    JsonObject answer = ask("objection", next, Map.of());
    return answer != null && answer.has("objection") ? answer.text("objection") : null;
  }

  @Override
  public void propose(Value change) {
    Configuration next = Objects.requireNonNull(ConfigurationBytes.read(change.bytes()));
    var _ = ask("reconfigure", next, Map.of("sequence", change.sequence()));
  }

  private @Nullable JsonObject ask(String what, Configuration next, Map<String, Object> more) {
    Map<String, Object> question = new LinkedHashMap<>(more);
    question.put("do", what);
    question.put("place", instance.number("place"));
    question.put("configuration", ConfigurationText.of(next));
    return switches.ask(switchName, question);
  }
}
