package io.quorate.check.history;

/** What a reply says about its call. */
public enum Meaning {
  /** The call succeeded. */
  OK,
  /** The call succeeded and changed something: the element was new, or the key existed. */
  YES,
  /** The condition failed: the value differed, the lock was held, or nothing was there. */
  NO,
  /** The call was rejected, which reveals nothing about the state. */
  FAIL,
  /** The outcome is indeterminate. */
  INFO,
  /** The call succeeded and returned the previous value, count or size. */
  OLD,
  /** The call succeeded and returned the new value, count or size. */
  NEW
}
