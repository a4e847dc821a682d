package io.quorate.fabric.switchprogram;

/** Registers of a switch whose service hosts were handed packets before a test begins. */
public final class AskedBefore {

  private AskedBefore() {}

  /** Each host was handed so many packets from each edge, and has answered none. */
  public static Registers times(long packets, Directory directory) {
    int count =
        Registers.Places.ANSWERS
            + 2 * directory.fabric().switches().size() * directory.serviceHosts().size();
    Registers registers = Registers.inMemory(count);
    for (int index = (count + Registers.Places.ANSWERS) / 2; index < count; index++) {
      registers.set(index, packets);
    }
    return registers;
  }
}
