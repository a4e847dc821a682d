package io.quorate.ovs.run;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Workload;
import io.quorate.ovs.host.ClientStatus;
import io.quorate.ovs.launch.ProcessCommands;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UserFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Controls the client process of a live run through its standard input and output. */
public final class LiveClients implements LiveLoad.Clients {

  private static final String NAME = "clients";
  private static final long END_S = 5;

  private final Deployment live;
  private final int hosts;
  private final Process process;
  private final BufferedReader answers;
  private final Writer commands;

  /** Starts the process idle. For {@code service} see {@link LaunchOptions}. */
  public LiveClients(Deployment live, Workload workload, long seed, Path directory) {
    this.live = live;
    this.hosts =
        (int)
            live.part().hosts(live.fabric()).stream()
                .filter(host -> host.role() == Host.Role.CLIENT)
                .count();
    List<String> command = new ArrayList<>();
    // Inside a namespace of the fabric, teardown finds the process even if it is unregistered.
    command.add(SystemPrograms.ofThisProcess().demand("nsenter").toString());
    command.addAll(List.of("--net=" + live.switchNamespace(), "--"));
    command.addAll(ProcessCommands.clients(live.runDirectory(), workload, seed, directory));
    try {
      this.process =
          new ProcessBuilder(command)
              .redirectError(ProcessBuilder.Redirect.appendTo(log(live).toFile()))
              .start();
    } catch (IOException e) {
      throw new TopologyException("cannot start the clients: " + e.getMessage(), e);
    }
    live.adopt(NAME, process.toHandle());
    this.answers = process.inputReader(StandardCharsets.UTF_8);
    this.commands = process.outputWriter(StandardCharsets.UTF_8);
    var _ = all("status");
  }

  private static Path log(Deployment live) {
    return RunFile.LOGS.in(live.runDirectory()).resolve(NAME + ".log");
  }

  @Override
  public List<ClientStatus> all(String command) {
    try {
      commands.write(command + "\n");
      commands.flush();
      List<ClientStatus> statuses = new ArrayList<>();
      while (statuses.size() < hosts) {
        String line = answers.readLine();
        if (line == null) {
          throw new IOException("they have ended");
        }
        statuses.add(JsonRecords.of(ClientStatus.class, JsonText.object(line)));
      }
      return statuses;
    } catch (IOException e) {
      throw new TopologyException(
          new UserFailure(live.runDirectory())
              .read()
              .orElse("the clients do not answer (" + e.getMessage() + "); see " + log(live)),
          e);
    }
  }

  @Override
  public void close() {
    try {
      commands.close();
      if (!process.waitFor(END_S, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      process.destroyForcibly();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    live.release(NAME);
  }
}
