package io.quorate.trunk;

/** Decides whether to admit a trunk that connects with an id that is not configured. */
@FunctionalInterface
public interface Admission {

  /**
   * Whether the applicant becomes a peer, with the default options. It is forgotten when its
   * connection ends, unless {@link Trunk#putPeer} has named it. Runs on the trunk's thread.
   */
  boolean admit(Applicant applicant);
}
