package io.quorate.operations.qualify;

import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.process.ServerCommand;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.process.ServerProcess;
import io.quorate.hosts.qualify.Conditions;
import io.quorate.hosts.qualify.Copy;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.qualify.Transcript;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.Datagram;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A server under the library that gets its steps through a pipe. */
final class PipedCopy implements Copy {

  private final RealLab lab;
  private final ServerProcess server;
  private final Transcript transcript;
  private long timerNs;

  PipedCopy(RealLab lab, ServerCommand command, Conditions conditions) {
    this.lab = lab;
    this.transcript = new Transcript(conditions, conditions.startNs());
    this.server = ServerProcess.launch(command);
    run(transcript.start(0, lab.subject.isTcp() ? command.port() : 0, Revision.NEWEST));
  }

  @Override
  public void take(long timeNs, @Nullable Datagram request) {
    lab.requireTime();
    run(transcript.nextStep(0, timeNs, request));
  }

  private void run(Step step) {
    List<StepReport> reports;
    try {
      reports = server.take(step);
    } catch (ServerFailure failure) {
      String what = String.valueOf(failure.getMessage());
      String words = failure.lastWords().isEmpty() ? "" : ": " + failure.lastWords();
      throw switch (failure.kind()) {
        case UNAVAILABLE -> failure;
        case NO_START -> new LabFailure(LabFailure.Kind.NO_START, what);
        case CRASH, HANG -> new LabFailure(LabFailure.Kind.BREAKDOWN, what + words);
      };
    }
    for (StepReport each : reports) {
      transcript.showed(each.signs());
      if (each.datagram() != null) {
        transcript.sent(each.datagram());
      }
    }
    timerNs = reports.getLast().timerNs();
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
    try (server) {
      transcript.warned(LibraryLines.in(server.output().lines()).toList());
    }
  }
}
