package com.example;

import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.util.Map;
import java.util.TreeMap;

/** The correct replies. The state maps each booked seat to its passenger. */
public class SeatsModel implements ServiceModel<Map<String, String>> {

  @Override
  public Map<String, String> initial() {
    return Map.of();
  }

  @Override
  public Step<Map<String, String>> next(Map<String, String> before, String request) {
    String[] words = request.split(" ", -1);
    String holder = before.get(words[words.length - 1]);
    if (request.matches("who [^ ]*")) {
      return new Step<>(before, holder == null ? "nobody" : holder);
    }
    if (!request.matches("book [^ ]* [^ ]*")) {
      return new Step<>(before, "bad request");
    }
    if (holder != null) {
      return new Step<>(before, holder.equals(words[1]) ? "ok" : "taken");
    }
    Map<String, String> after = new TreeMap<>(before);
    after.values().remove(words[1]);
    after.put(words[2], words[1]);
    return new Step<>(after, "ok");
  }
}
