package io.quorate.fabric.switchapp;

import io.quorate.base.file.AddressWords;
import io.quorate.fabric.packet.MacAddress;

/** An Ethernet address; it prints as a flow entry needs it. */
public record Mac(long bits) {

  /** Reads {@code 02:00:0a:00:00:01}; throws {@link IllegalArgumentException} for a non-address. */
  public static Mac parse(String text) {
    return new Mac(AddressWords.mac(AppErrors::refusal, text));
  }

  @Override
  public String toString() {
    return MacAddress.format(bits);
  }
}
