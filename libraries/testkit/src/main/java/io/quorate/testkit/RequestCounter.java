package io.quorate.testkit;

import io.quorate.spi.TextService;

/** Answers each request with its position, so that different orders give different replies. */
final class RequestCounter implements TextService {
  private long count;

  @Override
  public String answer(String request) {
    count++;
    return Long.toString(count);
  }
}
