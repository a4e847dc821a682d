package io.quorate.testkit.example;

import io.quorate.spi.TextService;

/** Hands out numbers: the first request gets 1, the next 2. */
public class Tickets implements TextService {
  private long last;

  @Override
  public String answer(String request) {
    last++;
    return Long.toString(last);
  }
}
