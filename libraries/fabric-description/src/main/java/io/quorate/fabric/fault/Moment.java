package io.quorate.fabric.fault;

/**
 * An event of a run that starts or ends a fault. Unlike a fixed time, it stays right when timing
 * shifts. {@code docs/files/fault-file.md} has the syntax.
 */
public sealed interface Moment {

  /** Stands for the fabric's first group, whatever its id. */
  int FIRST_GROUP = -1;

  /** The words for it, as in fault files: {@code S2 first leads}. */
  String describe();

  /**
   * A switch becomes leader in the highest ballot so far.
   *
   * @param group id of the Paxos group, or {@link #FIRST_GROUP}
   * @param member name of the switch
   * @param times how many times it has become leader by then, from 1; leading at boot counts
   */
  record Leads(int group, String member, int times) implements Moment {
    public Leads {
      requireTimes(times);
    }

    @Override
    public String describe() {
      String what = times == 1 ? " first leads" : " leads" + nth(times);
      return member + what + in(group);
    }
  }

  /**
   * The first switch delivers what a slot holds, or a later one.
   *
   * @param group id of the Paxos group, or {@link #FIRST_GROUP}
   */
  record Decided(int group, long slot) implements Moment {
    public Decided {
      if (slot < 0) {
        throw new IllegalArgumentException("not a slot number: " + slot);
      }
    }

    @Override
    public String describe() {
      return "slot " + slot + " is decided" + in(group);
    }
  }

  /**
   * A fault of the same schedule begins.
   *
   * @param fault the words for it ({@link Fault#describe}), or the first of them: {@code crash S1}
   * @param times how many such faults have begun by then, from 1
   */
  record Begins(String fault, int times) implements Moment {
    public Begins {
      requireTimes(times);
    }

    @Override
    public String describe() {
      return fault + " begins" + (times == 1 ? "" : nth(times));
    }
  }

  /**
   * A fault of the same schedule ends; one that happens at once never does.
   *
   * @param fault the words for it, as for {@link Begins}
   * @param times how many such faults have ended by then, from 1
   */
  record Ends(String fault, int times) implements Moment {
    public Ends {
      requireTimes(times);
    }

    @Override
    public String describe() {
      return fault + " ends" + (times == 1 ? "" : nth(times));
    }
  }

  /**
   * Records which members a fault has hit, if the fault targets roles such as {@code leader}.
   * Unlike other events of a run, this record cannot trigger a fault.
   *
   * @param place the fault's index in the schedule
   * @param played the fault as it was injected: with members' names in place of roles, and
   *     postponed until members had those roles. A fault that never began keeps its roles
   */
  record Resolved(int place, TimedFault played) implements Moment {
    @Override
    public String describe() {
      return "fault " + (place + 1) + " becomes " + played.describe();
    }
  }

  /** True if the text is the fault's description, or its leading words. */
  static boolean isOf(String words, Fault fault) {
    return (fault.describe() + " ").startsWith(words + " ");
  }

  private static void requireTimes(int times) {
    if (times < 1) {
      throw new IllegalArgumentException("times are counted from 1: " + times);
    }
  }

  private static String in(int group) {
    return group == FIRST_GROUP ? "" : " in group " + group;
  }

  /** {@code for the 2nd time}, with a blank before it. */
  private static String nth(int times) {
    boolean teen = times / 10 % 10 == 1;
    String ending =
        switch (teen ? 0 : times % 10) {
          case 1 -> "st";
          case 2 -> "nd";
          case 3 -> "rd";
          default -> "th";
        };
    return " for the " + times + ending + " time";
  }
}
