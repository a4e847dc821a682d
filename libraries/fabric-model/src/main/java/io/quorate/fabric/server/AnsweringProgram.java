package io.quorate.fabric.server;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.UdpService;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.spi.TimedService;

/** Runs a service that only answers, on one port, under the log's clock. */
public record AnsweringProgram(UdpService service, int port) implements SteppedServer.Program {

  /** An empty instance of the application's service, with its timer if it has one. */
  public static SteppedServer.Program of(Application application, int port) {
    if (application == Protocol.REDIS) {
      return of(new RedisServer(), port);
    }
    return application instanceof OwnService own && own.copies().get() instanceof TimedService timed
        ? of(timed, port)
        : new AnsweringProgram(application.service(), port);
  }

  /** Runs an instance that may have a timer and connections. */
  public static SteppedServer.Program of(TimedService service, int port) {
    return new TimedProgram(service, port);
  }

  @Override
  public boolean received(Step request, SteppedServer server) {
    if (request.port() != port) {
      return false;
    }
    byte[] answer = service.answer(request.payload());
    if (answer != null) {
      for (byte[] each : service.datagrams(answer)) {
        server.send(new StepReport.Datagram(request.client(), request.clientPort(), port, 0, each));
      }
    }
    return true;
  }
}
