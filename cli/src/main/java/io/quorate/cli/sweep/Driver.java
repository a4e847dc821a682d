package io.quorate.cli.sweep;

import java.util.Locale;

/** Where a run took place. */
public enum Driver {
  SIMULATOR("in the simulator"),
  LIVE("on a live fabric"),
  MININET("in Mininet");

  private final String place;

  Driver(String place) {
    this.place = place;
  }

  public String place() {
    return place;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
