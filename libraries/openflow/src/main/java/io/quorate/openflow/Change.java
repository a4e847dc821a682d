package io.quorate.openflow;

public sealed interface Change {

  /** Adds a flow, replacing any with the same table, priority and match. */
  record AddFlow(SwitchFlow flow) implements Change {}

  /** Changes the actions of an existing flow and keeps its counters. */
  record ModifyFlow(SwitchFlow flow) implements Change {}

  /** Deletes a flow, identified by table, priority and match. */
  record DeleteFlow(SwitchFlow flow) implements Change {}

  record AddGroup(SwitchGroup group) implements Change {}

  record ModifyGroup(SwitchGroup group) implements Change {}

  /** Deletes a group and the flows that send to it. */
  record DeleteGroup(SwitchGroup group) implements Change {}

  record AddMeter(SwitchMeter meter) implements Change {}

  record ModifyMeter(SwitchMeter meter) implements Change {}

  /** Deletes a meter and the flows that use it. */
  record DeleteMeter(SwitchMeter meter) implements Change {}

  /** True if it concerns a meter, which no bundle can hold. */
  default boolean isOfMeter() {
    return switch (this) {
      case AddMeter _, ModifyMeter _, DeleteMeter _ -> true;
      case AddFlow _, ModifyFlow _, DeleteFlow _ -> false;
      case AddGroup _, ModifyGroup _, DeleteGroup _ -> false;
    };
  }
}
