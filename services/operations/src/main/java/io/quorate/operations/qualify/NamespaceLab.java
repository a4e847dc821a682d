package io.quorate.operations.qualify;

import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.qualify.Conditions;
import io.quorate.hosts.qualify.Copy;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.ovs.topology.Shell;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs a UDP server and its client in namespaces that have no names, and end with this process. */
final class NamespaceLab extends RealLab {

  private static final int CLIENT_MACHINE = 0xc1;
  private static final int DISCARD_PORT = 9;

  /** How often a client's run looks at the server. */
  private static final long LOOK_NS = MS / 4;

  private @Nullable Box hub;
  private int cables;

  /** The datagrams that the running client has got. */
  private int passed;

  NamespaceLab(Subject subject) {
    super(subject);
  }

  @Override
  public Copy start(Conditions conditions) {
    String name = "h" + conditions.name();
    int address = HOSTS + conditions.address();
    Map<String, String> variables = serverVariables(name, address, SERVICE);
    variables.putAll(subject.start().variables());
    Box box =
        open(
            new Box.Job(
                Box.Walls.ALL,
                subject.server(),
                variables,
                conditions.underLibrary() ? PreloadedLibrary.find().toString() : "",
                conditions.machine()),
            "server");
    ServerBox host = new ServerBox(this, box, address);
    Cable cable = plug(box, address, conditions.machine());
    try {
      // No two hosts have counted the same packets.
      for (int i = 0; i < conditions.machine(); i++) {
        cable.send(SERVICE, DISCARD_PORT, address, DISCARD_PORT, new byte[0]);
      }
      box.run();
      return conditions.underLibrary()
          ? new SteppedCopy(host, cable, conditions, subject.port())
          : new PlainCopy(host, cable, conditions);
    } catch (LabFailure failure) {
      cable.close();
      host.close();
      throw failure;
    }
  }

  @Override
  public ClientRun runClient(Copy copy) {
    Box box =
        open(
            new Box.Job(Box.Walls.ALL, subject.client(), clientVariables(SERVICE), "", 0),
            "client");
    try (Cable cable = plug(box, CLIENT, CLIENT_MACHINE)) {
      passed = 0;
      String failure = failureOf(box, () -> relay(cable, copy));
      copy.take(nowNs(), null);
      return new ClientRun(failure, cable.refused());
    } finally {
      end(box);
    }
  }

  private void relay(Cable client, Copy copy) {
    for (Cable.Sent each : client.receive(LOOK_NS)) {
      Datagram sent = each.datagram();
      if (sent.address() == SERVICE) {
        copy.take(
            nowNs(),
            new Datagram(
                each.source(), sent.sourcePort(), sent.port(), sent.tos(), sent.payload()));
      }
    }
    if (copy.nextNs() <= nowNs()) {
      copy.take(nowNs(), null);
    }
    List<Datagram> replies = copy.transcript().sentAfter(passed);
    replies.forEach(each ->
        client.send(SERVICE, each.sourcePort(), each.address(), each.port(), each.payload()));
    passed += replies.size();
  }

  private Cable plug(Box box, int address, int machine) {
    if (hub == null) {
      hub = open(new Box.Job(Box.Walls.ALL, "", Map.of(), "", 0), "hub");
    }
    return new Cable(new Shell(directory()), hub, "cable" + ++cables, box, address, machine);
  }
}
