package io.quorate.fabric.export;

/** One observation domain of one sender: the reach of template ids and sequence numbers. */
record ExportSession(Endpoint sender, long domain, boolean netflow9) {

  /** The exporter's address. */
  String exporter() {
    return sender.address();
  }

  ExportSession inAllDomains() {
    return new ExportSession(sender, -1, netflow9);
  }

  ExportSession fromAllPorts() {
    return new ExportSession(new Endpoint(sender.address(), -1), domain, netflow9);
  }
}
