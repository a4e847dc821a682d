package io.quorate.fabric.pipeline;

import io.quorate.base.file.Entry;
import io.quorate.base.file.ProgramLine;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * A pipeline in code: {@link PipelineDesign#builder}. It is checked like a file; an error names the
 * line of the program.
 *
 * <pre>{@code
 * PipelineSource campus =
 *     PipelineDesign.builder()
 *         .app("classifier", app -> app.goTo("L2"))
 *         .app("L2", app -> app.table(16).set("addresses", "1000"));
 * }</pre>
 */
public final class PipelineBuilder implements PipelineSource {

  private final List<Entry.Keyed> apps = new ArrayList<>();

  PipelineBuilder() {}

  private static ProgramLine here() {
    return ProgramLine.calling(type -> type == PipelineBuilder.class || type == AppBuilder.class);
  }

  /** Adds an app that is named after its kind and has only defaults. */
  public PipelineBuilder app(String name) {
    return app(name, _ -> {});
  }

  public PipelineBuilder app(String name, Consumer<AppBuilder> more) {
    ProgramLine here = here();
    AppBuilder app = new AppBuilder();
    more.accept(app);
    apps.add(new Entry.Keyed(here.text(name), app.table(here)));
    return this;
  }

  @Override
  public PipelineDesign design() {
    return PipelineDesign.of(here().table(apps));
  }

  /** The keys of one app, with the same defaults as in a file. */
  public static final class AppBuilder {

    private final SequencedMap<String, Entry> fields = new LinkedHashMap<>();
    private final SequencedMap<String, Entry> settings = new LinkedHashMap<>();

    private AppBuilder() {}

    /** Which app it is, if that differs from its name. */
    public AppBuilder kind(String kind) {
      fields.put("kind", here().text(kind));
      return this;
    }

    /** The jar, or directory of classes, that has the app's code. */
    public AppBuilder jar(Path jar) {
      fields.put("jar", here().text(jar.toAbsolutePath().toString()));
      return this;
    }

    public AppBuilder table(int number) {
      fields.put("table", here().text(Integer.toString(number)));
      return this;
    }

    /** Whether packets may end here. */
    public AppBuilder terminates(boolean yes) {
      fields.put("terminates", here().text(yes ? "yes" : "no"));
      return this;
    }

    /** The apps to which packets go on. */
    public AppBuilder goTo(String... names) {
      fields.put("goto", texts(names));
      return this;
    }

    /** The apps in whose tables it looks something up. */
    public AppBuilder lookUp(String... names) {
      fields.put("lookup", texts(names));
      return this;
    }

    /** A setting with one value or a list of values. */
    public AppBuilder set(String key, String... values) {
      settings.put(key, values.length == 1 ? here().text(values[0]) : texts(values));
      return this;
    }

    /** A setting of any shape, written as YAML: {@code [{address: 10.0.1.1/24}]}. */
    public AppBuilder setYaml(String key, String yaml) {
      settings.put(key, YamlFile.parse(new TextFile("the setting " + key, yaml)));
      return this;
    }

    private static Entry texts(String... values) {
      ProgramLine here = here();
      return here.list(List.of(values).stream().map(here::text).toList());
    }

    private Entry table(ProgramLine begun) {
      SequencedMap<String, Entry> all = new LinkedHashMap<>(fields);
      if (!settings.isEmpty()) {
        all.put("config", begun.table(settings));
      }
      return begun.table(all);
    }
  }
}
