package io.quorate.ovs.qualify;

import io.quorate.fabric.hosts.Step;
import io.quorate.fabric.hosts.StepReport;
import io.quorate.fabric.hosts.StepReport.Datagram;
import io.quorate.fabric.qualify.Conditions;
import io.quorate.fabric.qualify.Copy;
import io.quorate.fabric.qualify.LabFailure;
import io.quorate.fabric.qualify.Transcript;
import io.quorate.ovs.server.ClockLibrary;
import org.jspecify.annotations.Nullable;

/** A server under the library, to which this is the switch. */
final class SteppedCopy implements Copy {

  private static final long LOOK_NS = 20_000_000;

  private final ServerBox host;
  private final int port;
  private final Step.Seed seed;
  private final Transcript transcript;
  private long number;
  private int reports;
  private long timerNs;

  SteppedCopy(ServerBox host, Conditions conditions, int port) {
    this.host = host;
    this.port = port;
    // The lab's servers keep no secrets, and fixed seeds make its experiments repeatable.
    this.seed = new Step.Seed(conditions.seed(), ~conditions.seed());
    this.transcript = new Transcript(conditions, conditions.startNs());
    Step start =
        Step.start(host.address(), 0, conditions.startNs(), seed, 0, ClockLibrary.newestRevision());
    host.awaitStart(
        () -> {
          send(start);
          long untilNs = host.lab().nowNs() + LOOK_NS;
          boolean rests = false;
          while (!rests && host.lab().nowNs() < untilNs) {
            rests = comesToRest();
          }
          return rests;
        });
    host.lookAtFiles(transcript);
  }

  @Override
  public void take(long timeNs, @Nullable Datagram request) {
    if (request != null && request.payload().length > Step.PAYLOAD_BYTES_MAX) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED,
          "under the library a request has at most " + Step.PAYLOAD_BYTES_MAX + " bytes");
    }
    transcript.got(timeNs, request);
    number++;
    reports = 0;
    long nowNs = transcript.nowNs();
    send(
        request == null
            ? Step.without(Step.Kind.TICK, host.address(), number, nowNs, seed)
            : new Step(
                Step.Kind.REQUEST,
                host.address(),
                number,
                nowNs,
                seed,
                request.address(),
                request.port(),
                request.sourcePort(),
                request.payload()));
    long sentNs = host.lab().nowNs();
    host.lab().requireTime();
    while (!comesToRest()) {
      host.requireAlive(LabFailure.Kind.UNFINISHED);
      if (host.lab().nowNs() - sentNs > host.lab().startLimitNs()) {
        throw new LabFailure(
            LabFailure.Kind.UNFINISHED,
            "the server did not come to rest after a %s: %s"
                .formatted(request == null ? "tick" : "request", host.words()));
      }
    }
  }

  private void send(Step step) {
    host.cable().send(NamespaceLab.SERVICE, port, host.address(), port, step.encode());
  }

  /** Waits a moment for reports; true if the step's last one has come. */
  private boolean comesToRest() {
    boolean rests = false;
    for (Cable.Sent each : host.cable().receive(LOOK_NS)) {
      boolean isOurs = each.datagram().address() == NamespaceLab.SERVICE;
      StepReport report = isOurs ? StepReport.decode(each.datagram().payload()) : null;
      if (report == null) {
        transcript.showed(StepReport.DROPPED_DATAGRAM); // It has passed the library by.
      } else if (report.number() == number) {
        rests |= add(report);
      }
    }
    return rests;
  }

  private boolean add(StepReport report) {
    transcript.showed(report.signs());
    Datagram sent = report.datagram();
    // A repeated start is answered with the last report again.
    if (sent != null && report.index() >= reports) {
      reports = report.index() + 1;
      transcript.sent(sent);
    }
    timerNs = report.timerNs();
    return report.state() == StepReport.State.AT_REST;
  }

  @Override
  public long nextNs() {
    return timerNs;
  }

  @Override
  public Transcript transcript() {
    return transcript;
  }

  @Override
  public void close() {
    transcript.warned(host.box().warning());
    host.lookAtFiles(transcript);
    host.close();
  }
}
