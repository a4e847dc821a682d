package io.quorate.fabric.export;

/** One observation domain of one sender: the reach of template ids and sequence numbers. */
record Session(Endpoint sender, long domain, boolean netflow9) {

  /** The exporter's address. */
  String exporter() {
    return sender.address();
  }

  Session inAllDomains() {
    return new Session(sender, -1, netflow9);
  }

  Session fromAllPorts() {
    return new Session(new Endpoint(sender.address(), -1), domain, netflow9);
  }
}
