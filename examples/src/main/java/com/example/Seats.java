package com.example;

import io.quorate.spi.TextService;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The seats of a flight. The requests are "book PASSENGER SEAT" and "who SEAT". */
public class Seats implements TextService {
  private final Map<String, String> holders = new TreeMap<>();

  @Override
  public String answer(String request) {
    String[] words = request.split(" ", -1);
    if (words[0].equals("book") && words.length == 3) {
      return book(words[1], words[2]);
    }
    if (words[0].equals("who") && words.length == 2) {
      return holders.getOrDefault(words[1], "nobody");
    }
    return "bad request";
  }

  private String book(String passenger, String seat) {
    if (!holders.getOrDefault(seat, passenger).equals(passenger)) {
      return "taken";
    }
    holders.values().remove(passenger); // A passenger has one seat.
    holders.put(seat, passenger);
    return "ok";
  }

  /** What simulated clients send. With few passengers and seats, requests often conflict. */
  @Override
  public String request(RandomGenerator random) {
    String passenger = random.nextBoolean() ? "ann" : "bob";
    int seat = random.nextInt(1, 4);
    return random.nextBoolean() ? "book " + passenger + " " + seat : "who " + seat;
  }
}
