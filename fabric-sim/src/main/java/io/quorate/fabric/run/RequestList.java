package io.quorate.fabric.run;

import io.quorate.check.history.Operation;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.client.KeyValueRequests;
import io.quorate.fabric.script.ScriptLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Turns the requests of a run into a list that repeats them. */
public final class RequestList {

  private RequestList() {}

  /** The requests that the clients sent in a run of the scenario, in the order of time. */
  public static List<ListedRequest> of(Scenario scenario, RunResult result) {
    // The history of nodes has neither the member that was called nor the deadline.
    List<ListedRequest> requests =
        scenario.application() instanceof OwnMachine machine
            ? new NodeRun(scenario, machine, null, Outputs.NONE).requests()
            : fromHistories(scenario, result);
    return requests.stream().sorted(Comparator.comparingLong(ListedRequest::atNs)).toList();
  }

  private static List<ListedRequest> fromHistories(Scenario scenario, RunResult result) {
    List<ListedRequest> requests = new ArrayList<>();
    for (int serviceIndex = 0; serviceIndex < result.services().size(); serviceIndex++) {
      List<String> clients = clients(scenario, serviceIndex);
      ServiceVerdict service = result.services().get(serviceIndex);
      for (int id = 0; id < service.history().size(); id++) {
        Operation each = service.history().operation(id);
        String text =
            RealServer.spokenBy(scenario.application()) instanceof Protocol shipped
                    && shipped != Protocol.DNS
                    && !each.call().f().equals(ScriptLine.SEND)
                ? KeyValueRequests.command(each.call())
                : String.valueOf(each.call().input());
        requests.add(new ListedRequest(clients.get(each.process()), each.invokedNs(), text));
      }
    }
    return requests;
  }

  /** The names of the scenario's client processes. */
  public static List<String> clients(Scenario scenario) {
    if (scenario.application() instanceof OwnMachine) {
      return IntStream.range(0, scenario.workload().processesPerClient())
          .mapToObj(Integer::toString)
          .toList();
    }
    return IntStream.range(0, scenario.fabric().services().size())
        .boxed()
        .flatMap(serviceIndex -> clients(scenario, serviceIndex).stream())
        .toList();
  }

  /** In the order of their numbers in the service's history. */
  private static List<String> clients(Scenario scenario, int serviceIndex) {
    int many = scenario.workload().processesPerClient();
    return scenario.fabric().hosts().stream()
        .filter(host -> host.role() == Host.Role.CLIENT)
        .flatMap(host ->
            IntStream.range(0, many)
                .mapToObj(i -> ClientProcesses.processName(host.name(), serviceIndex * many + i)))
        .toList();
  }

  /** What a client process speaks, by its name. */
  public static Application spokenBy(Scenario scenario, String client) {
    return RealServer.spokenBy(
        scenario.application(), Integer.parseInt(client.substring(client.lastIndexOf('.') + 1)));
  }

  /** True if a scenario file can hold the list. */
  public static boolean fitsAFile(List<ListedRequest> requests) {
    return RequestListText.fits(requests);
  }
}
