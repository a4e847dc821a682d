package io.quorate.operations.qualify;

import io.quorate.hosts.qualify.Conditions;
import io.quorate.hosts.qualify.Copy;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.qualify.Transcript;
import io.quorate.hosts.step.StepReport.Datagram;
import org.jspecify.annotations.Nullable;

/** A server that runs as it is, in real time. */
final class PlainCopy implements Copy {

  private final ServerBox host;
  private final Cable cable;
  private final Transcript transcript;

  PlainCopy(ServerBox host, Cable cable, Conditions conditions) {
    this.host = host;
    this.cable = cable;
    host.awaitPort();
    this.transcript = new Transcript(conditions, host.lab().nowNs());
  }

  @Override
  public void take(long timeNs, @Nullable Datagram request) {
    host.requireAlive(LabFailure.Kind.BREAKDOWN);
    do {
      long leftNs = timeNs - host.lab().nowNs();
      cable.receive(leftNs).forEach(each -> transcript.sent(each.datagram()));
    } while (request != null && host.lab().nowNs() < timeNs);
    transcript.got(host.lab().nowNs(), request);
    if (request != null) {
      cable.send(
          request.address(),
          request.port(),
          host.address(),
          request.sourcePort(),
          request.payload());
    }
  }

  @Override
  public long nextNs() {
    return transcript.nowNs();
  }

  @Override
  public Transcript transcript() {
    return transcript;
  }

  @Override
  public void close() {
    cable.close();
    host.close();
  }
}
