package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.STEP;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.Table;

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

  String is() {
    return STEP.is(number());
  }

  String set() {
    return STEP.set(number());
  }

  /** Searches the table again, for this pass. */
  String in(Table own) {
    return join(set(), own.resubmit());
  }

  /** Goes to the controller with this request. */
  String ask(Table own) {
    return join(set(), own.goTo(LogicalPipeline.SLOW_PATH));
  }
}
