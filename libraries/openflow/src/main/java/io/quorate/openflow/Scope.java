package io.quorate.openflow;

import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Selects the flows, group ids and meter ids that may be deleted or replaced on a switch. */
public record Scope(Predicate<SwitchFlow> flows, LongPredicate groups, LongPredicate meters) {

  /** Everything except flows with a time-out, which are taken to be learned. */
  public static Scope everything() {
    return new Scope(
        flow -> flow.idleTimeoutS() == 0 && flow.hardTimeoutS() == 0, id -> true, id -> true);
  }

  /** Flows whose cookie, and groups and meters whose id, is one of those given. */
  public static Scope of(LongPredicate cookies, LongPredicate groups, LongPredicate meters) {
    return new Scope(flow -> cookies.test(flow.cookie()), groups, meters);
  }
}
