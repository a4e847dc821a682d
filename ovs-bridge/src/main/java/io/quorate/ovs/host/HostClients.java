package io.quorate.ovs.host;

import io.quorate.base.json.JsonText;
import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.HistoryWriter;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.client.ClientCounts;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.client.OfferedRate;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.fabric.verdict.DeclaredModels;
import io.quorate.ovs.topology.LiveNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * The clients of one host, on one thread in its namespace. Each command is answered with a {@link
 * ClientStatus} as JSON:
 *
 * <pre>
 *   start    begin to send requests
 *   drain    send no new requests
 *   status   only answer
 *   finish   write the history of each service to its file, and end
 * </pre>
 *
 * <p>Times are the machine's monotonic clock, which all processes share.
 */
final class HostClients {

  private static final long WAIT_MAX_NS = 2_000_000;

  private static final int PENDING_SHOWN = 20;

  /** Ends the thread; no input line produces it. */
  static final String END = "";

  private final SocketHost host;
  private final WallClockAgenda agenda = new WallClockAgenda();
  private final List<HistoryRecorder> histories = new ArrayList<>();
  private final List<ClientProcesses> clients = new ArrayList<>();
  private final Path directory;

  /**
   * Opens the sockets; the host's processes are numbered from {@code firstProcess} in histories.
   */
  HostClients(ClientProcess.Config config, Host of, int firstProcess) throws IOException {
    this.host = new SocketHost(of, LiveNames.HOST_INTERFACE);
    this.directory = config.directory();
    SeededRandom random = new SeededRandom(config.seed());
    for (Fabric serviceFabric : config.fabric().perService()) {
      clients.add(client(serviceFabric, config, random, firstProcess));
    }
  }

  private ClientProcesses client(
      Fabric serviceFabric, ClientProcess.Config config, SeededRandom random, int firstProcess) {
    int firstNumber = histories.size() * config.workload().processesPerClient();
    HistoryRecorder history = new HistoryRecorder();
    histories.add(history);
    ClientProcesses.Records records = new ClientProcesses.Records(history, TraceLog.NONE);
    ClientProcesses client =
        ClientProcesses.of(
            agenda,
            random,
            host,
            new Directory(serviceFabric),
            config.application(),
            config.workload(),
            records,
            firstProcess,
            firstNumber);
    client.reserve(
        config.workload().rate() / OfferedRate.of(config.workload(), serviceFabric).hosts());
    return client;
  }

  /** Executes commands until "finish" or {@link #END}. */
  void run(BlockingQueue<String> commands, Consumer<String> answers) throws IOException {
    while (true) {
      long wait = Math.min(WAIT_MAX_NS, agenda.runDue());
      host.receive(wait);
      String command = commands.poll();
      if (command == null) {
        continue;
      }
      if (command.equals(END)) {
        return;
      }
      execute(command);
      answers.accept(JsonText.write(status()));
      if (command.equals("finish")) {
        return;
      }
    }
  }

  private void execute(String command) {
    switch (command) {
      case "start" -> clients.forEach(ClientProcesses::start);
      case "drain" -> clients.forEach(ClientProcesses::drain);
      case "finish" -> write();
      case "status" -> {}
      default -> throw new IllegalArgumentException("unknown command \"" + command + "\"");
    }
  }

  private void write() {
    for (int serviceIndex = 0; serviceIndex < histories.size(); serviceIndex++) {
      // One host's history is saved without a model to check it against, because that history lacks
      // the other hosts' writes.
      HistoryWriter.writeJsonLines(
          DeclaredModels.declare(histories.get(serviceIndex).history(), null),
          directory.resolve(host.name() + "-" + serviceIndex + ".jsonl"));
    }
  }

  private ClientStatus status() {
    return new ClientStatus(
        clients.stream().allMatch(ClientProcesses::isDone),
        clients.stream().mapToLong(ClientProcesses::pendingCount).sum(),
        clients.stream().flatMap(each -> each.pending(PENDING_SHOWN).stream()).toList(),
        clients.stream().map(ClientProcesses::counts).reduce(ClientCounts.NONE, ClientCounts::plus),
        host.unsent(),
        host.unread(),
        clients.stream().flatMap(each -> each.breaks().stream()).toList());
  }
}
