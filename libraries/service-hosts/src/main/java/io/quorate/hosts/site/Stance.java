package io.quorate.hosts.site;

/** Whether a member lets a fatal step be skipped, and why not. A later constant weighs more. */
public enum Stance {
  CONSENTS("The members are about to skip the request"),
  UNDECIDED("Other hosts have not failed there, so the request is tried again"),
  ABSENT(
      "Not all members answer, so a client may have got a reply. Bring them back, or run `quorate live skip`"),
  TURNED_OFF("Skipping is turned off. Run `quorate live skip` to go on without the request"),
  UNSURE(
      "A client may have got a reply before a machine restarted. Run `quorate live skip` to go on without the request"),
  TOO_MANY(
      "Skipping %s requests in a row has not helped. Run `quorate live skip` to skip one more, or take the data out"
          .formatted(Stance.SKIPS_IN_A_ROW_MAX)),
  /** Only a member of release 0.8.0 says so. */
  MAYBE_OLD("A member does not answer. Bring it back"),
  USELESS(
      "The cause is a timer or a closed connection, which cannot be skipped. Remove the cause, or take the data out"),
  FINISHED(
      "A server has finished this step before, so it is never skipped. Look for a change on the host, such as too little memory");

  /**
   * How many requests that crash or hang the servers are skipped automatically in a row. A further
   * skip needs the operator's command.
   */
  public static final int SKIPS_IN_A_ROW_MAX = 5;

  /** True if the members wait for the operator's command to skip the request. */
  public boolean awaitsCommand() {
    return this == ABSENT || this == TURNED_OFF || this == UNSURE || this == TOO_MANY;
  }

  /** For the operator. */
  public final String advice;

  Stance(String advice) {
    this.advice = advice;
  }
}
