package io.quorate.openflow;

import io.quorate.fabric.flow.Match;

/** A flow's match. {@code rest} holds unsupported fields in wire format, as hexadecimal. */
public record SwitchMatch(Match match, String rest) {

  static final SwitchMatch ANY = of(Match.ANY);

  public static SwitchMatch of(Match match) {
    return new SwitchMatch(match, "");
  }

  @Override
  public String toString() {
    return rest.isEmpty() ? match.toString() : match + " and 0x" + rest;
  }
}
