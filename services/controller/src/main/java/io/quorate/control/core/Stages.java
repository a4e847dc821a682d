package io.quorate.control.core;

import io.quorate.base.file.BadFile;
import io.quorate.control.ControlModule;
import io.quorate.control.Stage;
import io.quorate.fabric.pipeline.PipelineBuilder;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Puts the stages of all modules into one pipeline. */
final class Stages {

  private Stages() {}

  /** Throws {@link IllegalArgumentException} or {@link BadFile} if they do not fit together. */
  static AppPipeline pipeline(List<ControlModule> modules) {
    List<String> order = new ArrayList<>();
    Map<String, Stage> byName = new LinkedHashMap<>();
    for (ControlModule module : modules) {
      for (Stage stage : module.stages()) {
        if (byName.put(stage.name(), stage) != null) {
          throw new IllegalArgumentException("two stages are called " + stage.name());
        }
        order.add(position(stage, order), stage.name());
      }
    }
    if (order.isEmpty()) {
      order.add("drop");
      byName.put("drop", Stage.of("drop", new DropAll()));
    }
    PipelineBuilder design = PipelineDesign.builder();
    for (String name : order) {
      List<String> later = order.subList(order.indexOf(name) + 1, order.size());
      List<String> lookups = Objects.requireNonNull(byName.get(name)).lookups();
      design.app(
          name,
          app -> {
            app.terminates(true);
            if (!later.isEmpty()) {
              app.goTo(later.toArray(String[]::new));
            }
            if (!lookups.isEmpty()) {
              app.lookUp(lookups.toArray(String[]::new));
            }
          });
    }
    return new AppPipeline(
        design.design(),
        app -> Objects.requireNonNull(byName.get(app.name())).app(),
        Collections.emptyMap());
  }

  /** The apps that also have a further duty. */
  static <T> List<T> apps(List<ControlModule> modules, Class<T> duty) {
    return modules.stream()
        .flatMap(module -> module.stages().stream())
        .map(Stage::app)
        .filter(duty::isInstance)
        .map(duty::cast)
        .toList();
  }

  private static int position(Stage stage, List<String> order) {
    String before = stage.before();
    if (before != null && !order.contains(before)) {
      throw new IllegalArgumentException(
          "stage %s is to come before %s, but the stages are %s"
              .formatted(stage.name(), before, String.join(", ", order)));
    }
    return before == null ? order.size() : order.indexOf(before);
  }

  /** The pipeline of a controller whose modules have no apps. */
  private static final class DropAll implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      own.add(0, "", "drop");
    }
  }
}
