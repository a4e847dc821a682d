package io.quorate.fabric.export;

/** Takes sFlow, NetFlow and IPFIX datagrams. */
@FunctionalInterface
public interface DatagramSink {
  DatagramSink NONE = (_, _, _) -> {};

  /** The sink may keep the datagram, but not change it. */
  void accept(long timeNs, Endpoint sender, byte[] datagram);

  /** Says when the observation began and ended, on the clock of the datagrams. */
  default void observed(long startNs, long endNs) {}

  default DatagramSink andThen(DatagramSink next) {
    DatagramSink first = this;
    return new DatagramSink() {
      @Override
      public void accept(long timeNs, Endpoint sender, byte[] datagram) {
        first.accept(timeNs, sender, datagram);
        next.accept(timeNs, sender, datagram);
      }

      @Override
      public void observed(long startNs, long endNs) {
        first.observed(startNs, endNs);
        next.observed(startNs, endNs);
      }
    };
  }
}
