package io.quorate.fabric.measure;

import io.quorate.check.history.Outcome;
import io.quorate.fabric.measure.RequestTimes.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a run directory's table with a row for each request that was sent. */
public final class RequestsFile {

  public static final String NAME = "requests.csv";

  private static final String HEADER = "planned_ns,sent_ns,ended_ns,latency_ns,outcome,client\n";

  private RequestsFile() {}

  /** Writes nothing for a run without histories. */
  public static void write(Measurement measurement, Path directory) throws IOException {
    if (measurement.services.isEmpty()) {
      return;
    }
    try (Writer out = Files.newBufferedWriter(directory.resolve(NAME))) {
      out.write(HEADER);
      for (RequestTimes service : measurement.services) {
        service.forEach(each -> write(each, service.client(each), out));
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void write(Request request, String client, Writer out) {
    boolean isOpen = request.endedNs() == RequestTimes.NEVER;
    String outcome =
        switch (request.outcome()) {
          case OK, FAIL ->
              request.refusal() != null
                  ? "refused"
                  : request.outcome() == Outcome.OK ? "ok" : "fail";
          case INFO -> isOpen ? "open" : "given-up";
        };
    String row =
        String.join(
            ",",
            Long.toString(request.plannedNs()),
            Long.toString(request.sentNs()),
            isOpen ? "" : Long.toString(request.endedNs()),
            request.isServed() ? Long.toString(request.latencyNs()) : "",
            outcome,
            client);
    try {
      out.append(row).append('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
