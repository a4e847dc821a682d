package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.server.DnsZone;

/** Generates queries for the first so many names and addresses of the {@link DnsZone}. */
record DnsRequests(int names, SeededRandom random) implements RequestSource {

  @Override
  public Request next() {
    return listed(DnsZone.query(random.nextInt(names), random.nextBoolean()));
  }

  @Override
  public Request listed(String command) {
    return new Request(OwnService.REQUEST, null, command, command, true);
  }

  @Override
  public boolean answered(String answer, HistoryRecorder history, int process, long nowNs) {
    history.ok(process, answer, nowNs);
    return true;
  }
}
