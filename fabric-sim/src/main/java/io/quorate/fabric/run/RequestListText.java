package io.quorate.fabric.run;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.KeyValueRequests;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.server.DnsZone;
import java.util.List;
import java.util.stream.Collectors;

/** Writes and reads the {@code requests} of a scenario file. */
final class RequestListText {

  static final String KEY = "requests";

  private static final List<String> KEYS = List.of("at", "client", "request");
  private static final List<String> KEYS_OF_NODES =
      List.of("at", "client", "request", "node", "deadline");

  private RequestListText() {}

  static boolean fits(List<ListedRequest> requests) {
    return requests.size() <= Entry.SIZE_MAX && write(requests).length() <= TextFile.BYTES_MAX / 2;
  }

  static String write(List<ListedRequest> requests) {
    return requests.isEmpty()
        ? KEY + ": []\n"
        : requests.stream()
            .map(RequestListText::line)
            .collect(Collectors.joining("", KEY + ":\n", ""));
  }

  private static String line(ListedRequest request) {
    return "  - {at: %s, client: %s, request: %s%s%s}\n"
        .formatted(
            Units.time(request.atNs()),
            Entry.yamlText(request.client()),
            Entry.yamlText(request.text()),
            request.node().isEmpty() ? "" : ", node: " + Entry.yamlText(request.node()),
            request.deadlineNs() == 0 ? "" : ", deadline: " + Units.time(request.deadlineNs()));
  }

  static List<ListedRequest> read(Entry list, Scenario scenario) {
    List<String> clients = RequestList.clients(scenario);
    return list.list("a list of requests").stream()
        .map(each -> request(each, clients, scenario))
        .toList();
  }

  private static ListedRequest request(Entry entry, List<String> clients, Scenario scenario) {
    Fields fields =
        entry.fields(
            "a request", scenario.application() instanceof OwnMachine ? KEYS_OF_NODES : KEYS);
    Entry node = fields.get("node");
    Entry deadline = fields.get("deadline");
    String client = oneOf(fields.need("client", "client: c1.0"), "client", clients);
    return new ListedRequest(
        client,
        Units.timeNs(fields.need("at", "at: 5ms"), 0, ScenarioFile.DURATION_NS_MAX),
        text(fields.need("request", "request: get k0"), RequestList.spokenBy(scenario, client)),
        node == null ? "" : oneOf(node, "node", scenario.fabric().group().members()),
        deadline == null ? 0 : Units.timeNs(deadline, 1, ScenarioFile.DURATION_NS_MAX));
  }

  private static String oneOf(Entry entry, String kind, List<String> names) {
    String name = entry.text("the name of a " + kind);
    if (!names.contains(name)) {
      throw entry.bad(
          "this run has no " + kind + " " + Entry.quoted(name),
          Nearest.advice(name, names, "its " + kind + "s are"));
    }
    return name;
  }

  private static String text(Entry entry, Application spoken) {
    String text = entry.text("a request");
    String remedy =
        switch (spoken) {
          case RealServer _ -> {
            var _ = ScriptLine.parse(text, entry::bad);
            yield "";
          }
          case OwnService _ -> "";
          case ProvidedStore store ->
              store.isRequest(text) ? "" : "docs/files/workload.md lists them";
          case Protocol.DNS ->
              DnsZone.isQuery(text) ? "" : "write one like " + DnsZone.query(7, false);
          case Protocol _ ->
              KeyValueRequests.isCommand(text)
                  ? ""
                  : "write get K, put K V, append K V, cas K OLD NEW or del K";
          case OwnMachine machine -> remedy(machine, text);
        };
    if (!remedy.isEmpty()) {
      throw entry.bad(Entry.quoted(text) + " is not a request of this service", remedy);
    }
    return text;
  }

  private static String remedy(OwnMachine machine, String text) {
    try {
      var _ = machine.bytes(text);
      return "";
    } catch (IllegalArgumentException malformed) {
      return "write propose or read, then " + (machine.isBinary() ? "hexadecimal bytes" : "a text");
    }
  }
}
