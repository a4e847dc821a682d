package io.quorate.spi;

import java.util.random.RandomGenerator;

/**
 * A request-reply service written as if for one machine. All instances get the same requests in the
 * same order. A reply must depend only on the requests so far, not on a clock, random numbers or
 * hash iteration order. A {@link TimedService} may have a clock and random numbers.
 */
@FunctionalInterface
public interface TextService {

  /** Answers a request. Called once per request, even if the client retried it. */
  String answer(String request);

  /**
   * Generates a client request, unless the test supplies its own generator. The default returns
   * {@code request 0} to {@code request 9}.
   *
   * @param random use only this generator, so that runs are reproducible
   */
  default String request(RandomGenerator random) {
    return "request " + random.nextInt(10);
  }
}
