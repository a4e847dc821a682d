package io.quorate.fabric;

/** Where the code of a user's protocol comes from: a {@link UserClass}, or a program's objects. */
public interface ProtocolSource {

  /** What a saved fabric file says of a protocol that a program has passed as an object. */
  ProtocolSource OF_A_PROGRAM = () -> "of a program";

  /** The value of {@code paxos.protocol}. */
  String text();
}
