package io.quorate.fabric.server;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a query of the {@link DnsZone} has exactly the right record. Other queries may have
 * any reply. There is only one state, the zone.
 */
public final class DnsModel implements Model<String> {

  @Override
  public String name() {
    return "dns";
  }

  @Override
  public String init() {
    return "the zone";
  }

  @Override
  public @Nullable String step(String zone, Call call) {
    return role(call) == Role.IGNORED || rightReply(call).equals(call.output()) ? zone : null;
  }

  @Override
  public Role role(Call call) {
    boolean isChecked = call.outcome() == Outcome.OK && DnsZone.isQuery(query(call));
    return isChecked ? Role.OBSERVATION : Role.IGNORED;
  }

  @Override
  public Object partition(Call call) {
    return query(call);
  }

  @Override
  public String refusal(String zone, Call call) {
    return "the right answer is \"" + rightReply(call) + '"';
  }

  private static String query(Call call) {
    return String.valueOf(call.input());
  }

  private static String rightReply(Call call) {
    return "NOERROR, " + query(call) + " = " + DnsZone.value(query(call));
  }
}
