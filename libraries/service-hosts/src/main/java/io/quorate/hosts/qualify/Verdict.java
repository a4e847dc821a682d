package io.quorate.hosts.qualify;

import java.util.List;

/**
 * What a qualification has found.
 *
 * @param causes of a server that cannot be replicated, without the option that was not given
 * @param lines for a person; after bad input, exactly one
 */
public record Verdict(Answer answer, List<Cause> causes, List<String> lines) {

  public enum Answer {
    FINE,
    /** It cannot be replicated as it was given, but it can with {@code --deterministic}. */
    NEEDS_LIBRARY,
    CANNOT,
    BAD_INPUT,
    UNKNOWN
  }

  /**
   * Why a server fails to qualify, with advice. The advice never suggests {@code --may-differ},
   * because replies cannot show that the servers' states are equal.
   */
  public enum Cause {
    CLOCK("the clock", ""),
    RANDOMNESS("randomness", ""),
    THREADS("threads", "give the server one thread"),
    ADDRESSING("its addressing", ""),
    HOST_COUNTERS("the host's own counters", ""),
    HOST_ADDRESS("the host's address", "let it advertise the service's address instead"),
    HOST_NAME("the host's name", "give all copies the same name"),
    UNCOVERED("something that deterministic mode does not cover", Cause.SEE_LIMITS),
    UNLIKE_LINUX("deterministic mode", Cause.SEE_LIMITS),
    UNREACHED("deterministic mode cannot run this server", "");

    private static final String SEE_LIMITS =
        "look for the server's needs in docs/run/deterministic.md#what-it-does-not-cover";

    final String words;

    /** What may help beside {@code --deterministic}; empty for nothing. */
    final String advice;

    Cause(String words, String advice) {
      this.words = words;
      this.advice = advice;
    }
  }
}
