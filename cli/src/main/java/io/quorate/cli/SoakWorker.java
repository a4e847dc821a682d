package io.quorate.cli;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakPart;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/**
 * Runs a range of seeds on a machine of a cluster. It takes a {@link Request} and returns a {@link
 * SoakPart}, each as one line of JSON, so its caller needs none of this program's classes.
 */
public final class SoakWorker implements UnaryOperator<String> {

  record Request(SoakTask task, SeedRange seeds) {}

  /** Each processor may be running a range of its own, and they share the heap. */
  private static final int MEMORY_SHARES = Runtime.getRuntime().availableProcessors();

  @Override
  public String apply(String json) {
    Request request = JsonRecords.of(Request.class, JsonText.object(json));
    try {
      Path folder = Files.createTempDirectory("quorate-soak");
      try {
        return JsonText.write(run(request.task(), request.seeds(), folder));
      } finally {
        FileTrees.delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SoakPart run(SoakTask task, SeedRange seeds, Path folder) throws IOException {
    ScenarioOptions options =
        CommandLine.populateCommand(new SimulatorOptions(), task.options().toArray(String[]::new));
    String fabric = Files.writeString(folder.resolve("fabric.yaml"), task.fabric()).toString();
    String faults =
        task.faultFile() == null
            ? task.faults()
            : Files.writeString(folder.resolve("faults.yaml"), task.faultFile()).toString();
    Console quiet =
        Console.of(OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), null);
    Scenarios scenarios = options.read(quiet, fabric, faults, task.knobs()).disturbed();
    Budget budget =
        options.budget().withMemoryBytes(options.budget().memoryBytes() / MEMORY_SHARES);
    SoakPart part = SoakPart.run(scenarios.bySeed(), seeds, 1, budget, Soak.UNLIMITED, _ -> {});
    if (Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException("the worker was stopped before it had run " + seeds);
    }
    return part;
  }
}
