package io.quorate.fabric.fault;

/**
 * A frame on a link, written {@code S1/3}.
 *
 * @param sender the end of the link that sends it
 * @param number from 1, among the frames that this end sends after the fault has begun
 */
public record NthFrame(String sender, int number) {

  public NthFrame {
    if (number < 1) {
      throw new IllegalArgumentException("frames are counted from 1: " + number);
    }
  }

  @Override
  public String toString() {
    return sender + "/" + number;
  }
}
