package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.STEP;

import io.quorate.fabric.flow.Match;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.TypedTable;

/**
 * Which of its searches a table makes, or what a stage asks of another. A frame that goes on to the
 * next stage is back at {@link #FIRST}.
 */
enum Pass {
  FIRST,
  FROM_PEER,
  ANSWER,
  FLOOD,
  TRACKED,
  COMMITTED,
  DECIDED,

  // Security groups.
  CHECK_MARK,
  MARK_CHECKED,
  EACH_GROUP,
  EACH_REMOTE_GROUP,
  CHECK_MEMBER,
  CHECK_RULES,

  // Routers.
  ANSWERED,
  FLOATING,
  RETURNING,

  // What a router asks of the controller.
  TIME_EXCEEDED,
  NO_ROUTE,
  NO_LISTENER,
  FRAGMENT,
  TRANSLATE_IN,
  TRANSLATE_OUT,
  RESOLVE,
  REFRESH,
  RESOLVED,
  FLUSH;

  @SuppressWarnings("EnumOrdinal") // The numbers are in flows only, which each start corrects.
  int number() {
    return ordinal();
  }

  Match is() {
    return STEP.is(number());
  }

  Actions set() {
    return STEP.set(number());
  }

  /** Searches the table again, for this pass. */
  Actions in(TypedTable own) {
    return Actions.all(set(), own.resubmit());
  }

  /** Goes to the controller with this request. */
  Actions ask(TypedTable own) {
    return Actions.all(set(), own.goTo(LogicalPipeline.SLOW_PATH));
  }
}
