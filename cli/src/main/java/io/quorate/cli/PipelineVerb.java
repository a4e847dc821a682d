package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.pipeline.PipelineFile;
import io.quorate.fabric.pipeline.PipelinePicture;
import io.quorate.fabric.pipeline.PipelineSource;
import io.quorate.fabric.plan.PaxosApps;
import io.quorate.fabric.report.Columns;
import io.quorate.fabric.switchapp.AppPipeline;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate pipeline}: the apps, their tables and their gotos. */
@Command(
    name = "pipeline",
    description = {
      "Checks and lists the apps of a pipeline and the gotos and lookups between them"
          + " (docs/files/pipeline.md). Table numbers that the file omits are assigned, and saved"
          + " in a file next to it."
    },
    footer = {
      "  ./quorate pipeline pipelines/campus.yaml",
      "  ./quorate pipeline pipelines/campus.yaml --svg > campus.svg",
      "  ./quorate pipeline fabrics/wan-three.yaml --json"
    })
final class PipelineVerb implements Callable<Integer> {

  private static final SwitchApps APPS = PaxosApps.addTo(SwitchApps.shipped());

  private final Console console;

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "Fabric file, or a file that has only the apps.")
  private String name = "";

  @ArgGroup private Form form = new Form();

  /** The mutually exclusive output formats. */
  static final class Form {
    @Option(names = "--dot", description = "Print the graph in Graphviz DOT format.")
    private boolean dot;

    @Option(names = "--svg", description = "Print the graph as SVG.")
    private boolean svg;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;
  }

  PipelineVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    ProjectFiles.Found file = new ProjectFiles(console.home()).pipeline(name);
    PipelineSource source = FabricFile.pipeline(file.text());
    PipelineDesign design =
        source instanceof PipelineFile
            ? KeptTables.of(console, file, source.design(), APPS::load)
            : KeptTables.fabric(console, file).apps();
    if (form.json) {
      console.out().printJson(json(design));
      return ExitCode.FINE;
    }
    design.warnings().forEach(each -> console.complain("warning: " + each));
    if (form.dot) {
      console.out().print(PipelinePicture.dot(design));
    } else if (form.svg) {
      console.out().print(PipelinePicture.svg(design));
    } else {
      console.out().print(table(design));
    }
    return ExitCode.FINE;
  }

  private static String table(PipelineDesign design) {
    AppPipeline loaded = APPS.load(design);
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("table", "app", "then", "looks up in", "owns"));
    for (App app : design.apps()) {
      rows.add(
          List.of(
              "%5s".formatted(app.table()),
              app.name().equals(app.kind()) ? app.name() : app.name() + " (" + app.kind() + ")",
              then(app),
              String.join(", ", app.lookups()),
              loaded.code(app).owns()));
    }
    List<Integer> used =
        IntStream.range(0, rows.getFirst().size())
            .filter(at -> rows.stream().skip(1).anyMatch(row -> !row.get(at).isEmpty()))
            .boxed()
            .toList();
    return Columns.leftAligned(
        rows.stream().map(row -> used.stream().map(row::get).toList()).toList());
  }

  private static String then(App app) {
    String gotos = String.join(", ", app.gotos());
    if (!app.terminates()) {
      return gotos;
    }
    return gotos.isEmpty() ? "ends" : gotos + ", or ends";
  }

  private static String json(PipelineDesign design) {
    AppPipeline loaded = APPS.load(design);
    List<Map<String, Object>> apps = new ArrayList<>();
    for (App app : design.apps()) {
      Map<String, Object> object = new LinkedHashMap<>();
      object.put("table", app.table());
      object.put("app", app.name());
      object.put("kind", loaded.code(app).names().getFirst());
      object.put("terminates", app.terminates());
      object.put("goto", app.gotos());
      object.put("lookup", app.lookups());
      object.put("owns", loaded.code(app).owns());
      apps.add(object);
    }
    Map<String, Object> whole = new LinkedHashMap<>();
    whole.put("apps", apps);
    whole.put("warnings", design.warnings());
    return JsonText.writeIndented(whole) + "\n";
  }
}
