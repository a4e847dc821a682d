package io.quorate.fabric.switchapp;

import io.quorate.base.file.AddressWords;
import io.quorate.fabric.packet.Ipv4Address;

/** An IPv4 address; it prints as a flow entry needs it. */
public record Ip(int bits) {

  /** Reads {@code 10.0.0.1}; throws {@link IllegalArgumentException} for anything else. */
  public static Ip parse(String text) {
    return new Ip(AddressWords.ipv4(AppErrors::refusal, text));
  }

  @Override
  public String toString() {
    return Ipv4Address.format(bits);
  }
}
