package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.pipeline.TablesFile;
import io.quorate.fabric.plan.FlowBook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Loads a user's pipeline, with the table numbers stored in the file beside it. */
final class KeptTables {

  private KeptTables() {}

  /** Saves the numbers only after {@code check} has accepted the numbered pipeline. */
  static PipelineDesign of(
      Console console,
      ProjectFiles.Found file,
      PipelineDesign design,
      Consumer<PipelineDesign> check) {
    Path place = file.place();
    if (place == null) {
      check.accept(design);
      return design;
    }
    TablesFile tables = TablesFile.beside(place);
    PipelineDesign numbered = tables.numbered(design);
    check.accept(numbered);
    try {
      tables.keep(numbered);
    } catch (UncheckedIOException e) {
      console.complain(
          ("warning: %s: cannot be written: %s; without it, adding an app may renumber the others;"
                      + " write")
                  .formatted(tables.path(), reason(tables.path(), e))
              + " \"table:\" for each app");
    }
    return numbered;
  }

  private static String reason(Path path, UncheckedIOException e) {
    IOException cause = e.getCause();
    return cause == null ? String.valueOf(e.getMessage()) : FileErrors.of(path, cause);
  }

  /** Reads a fabric and assigns its pipeline's table numbers. */
  static Fabric fabric(Console console, String name) {
    return fabric(console, new ProjectFiles(console.home()).foundFabric(name));
  }

  static Fabric fabric(Console console, ProjectFiles.Found file) {
    return fabric(console, file, List.of());
  }

  static Fabric fabric(Console console, ProjectFiles.Found file, List<FabricSetting> settings) {
    Fabric fabric = FabricSetting.read(file.text(), settings);
    PipelineDesign design = fabric.pipeline();
    if (design == null) {
      return fabric;
    }
    return fabric.with(of(console, file, design, numbered -> new FlowBook(fabric.with(numbered))));
  }

  /** As {@link #fabric}, for a verb that needs ordinary hosts. */
  static Fabric plainNetwork(Console console, String name, String verb) {
    Fabric fabric = fabric(console, name);
    if (!fabric.hasNetwork()) {
      throw BadFile.whole(
          name,
          "has only clients and service hosts, but " + verb + " needs ordinary hosts",
          "use run and trace, or a file like fabrics/campus.yaml");
    }
    return fabric;
  }
}
