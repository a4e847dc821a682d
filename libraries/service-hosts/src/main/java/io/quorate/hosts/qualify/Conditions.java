package io.quorate.hosts.qualify;

/**
 * All in which two copies of a server can be made to differ. Hosts are numbered from 1.
 *
 * @param name the host whose name and folder the copy gets
 * @param address the host whose address it gets
 * @param machine the host whose hardware address, counters and process ids it gets
 * @param seed under the library, which of several seeds it gets
 * @param startNs under the library, the time of its start, since 1970
 */
public record Conditions(
    boolean underLibrary, int name, int address, int machine, int seed, long startNs) {

  static final Conditions PLAIN = new Conditions(false, 1, 1, 1, 0, 0);

  static Conditions underLibrary(long startNs) {
    return new Conditions(true, 1, 1, 1, 1, startNs);
  }

  Conditions on(int host) {
    return on(host, host, host);
  }

  Conditions on(int otherName, int otherAddress, int otherMachine) {
    return new Conditions(underLibrary, otherName, otherAddress, otherMachine, seed, startNs);
  }

  Conditions withSeed(int other) {
    return new Conditions(underLibrary, name, address, machine, other, startNs);
  }

  Conditions later(long byNs) {
    return new Conditions(underLibrary, name, address, machine, seed, startNs + byNs);
  }
}
