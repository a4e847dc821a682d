package io.quorate.operations.qualify;

import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.qualify.Conditions;
import io.quorate.hosts.qualify.Copy;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.qualify.Transcript;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.Datagram;
import org.jspecify.annotations.Nullable;

/** A server under the library, to which this is the switch. */
final class SteppedCopy implements Copy {

  private static final long LOOK_NS = 20_000_000;

  private final ServerBox host;
  private final Cable cable;
  private final int port;
  private final Transcript transcript;
  private long number;
  private int reports;
  private long timerNs;

  SteppedCopy(ServerBox host, Cable cable, Conditions conditions, int port) {
    this.host = host;
    this.cable = cable;
    this.port = port;
    this.transcript = new Transcript(conditions, conditions.startNs());
    int revision = host.lab().subject.start().revisionUpTo(PreloadedLibrary.newestRevision());
    Step start = transcript.start(host.address(), 0, revision);
    host.awaitStart(
        () -> {
          send(start);
          long untilNs = host.lab().nowNs() + LOOK_NS;
          boolean rests = false;
          while (!rests && host.lab().nowNs() < untilNs) {
            rests = comesToRest();
          }
          return rests;
        },
        host.lab().subject.start().adviceOnRevision());
  }

  @Override
  public void take(long timeNs, @Nullable Datagram request) {
    number++;
    reports = 0;
    send(transcript.nextStep(host.address(), timeNs, request));
    long sentNs = host.lab().nowNs();
    host.lab().requireTime();
    while (!comesToRest()) {
      host.requireAlive(LabFailure.Kind.BREAKDOWN);
      if (host.lab().nowNs() - sentNs > host.lab().startLimitNs()) {
        throw new LabFailure(
            LabFailure.Kind.BREAKDOWN,
            "the server did not come to rest after a %s: %s"
                .formatted(request == null ? "tick" : "request", host.words()));
      }
    }
  }

  private void send(Step step) {
    cable.send(RealLab.SERVICE, port, host.address(), port, step.encode());
  }

  /** Waits a moment for reports; true if the step's last one has come. */
  private boolean comesToRest() {
    boolean rests = false;
    for (Cable.Sent each : cable.receive(LOOK_NS)) {
      boolean isOurs = each.datagram().address() == RealLab.SERVICE;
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
    transcript.warned(host.box().libraryLines());
    cable.close();
    host.close();
  }
}
