package io.quorate.fabric.apps;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.pipeline.PipelineSource;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Finds the code for the apps of a pipeline. An app with {@code jar:} comes from that jar. Any
 * other is looked for among those given in code, those that ship, and those on the class path, in
 * this order. Immutable.
 */
public final class SwitchApps {

  private static final String SERVICES = "META-INF/services/" + SwitchApp.class.getName();

  private final List<SwitchApp<?>> known;
  private final Map<String, BiConsumer<Table, SwitchView>> gotos;

  private SwitchApps(List<SwitchApp<?>> known, Map<String, BiConsumer<Table, SwitchView>> gotos) {
    this.known = known;
    this.gotos = gotos;
  }

  /** The apps of this package. The controller adds the three of Paxos itself. */
  public static SwitchApps shipped() {
    return new SwitchApps(
        List.of(
            new ClassifierApp(),
            new VlanApp(),
            new DhcpApp(),
            new DnatApp(),
            new L2App(),
            new ArpApp(),
            new L3App()),
        Collections.emptyMap());
  }

  /** Adds an app, which hides any other of the same name. */
  public SwitchApps with(SwitchApp<?> app) {
    List<SwitchApp<?>> more = new ArrayList<>(known);
    more.addFirst(app);
    return new SwitchApps(more, gotos);
  }

  /** Adds an app that is used only if none given so far has its name. */
  public SwitchApps withFallback(SwitchApp<?> app) {
    List<SwitchApp<?>> more = new ArrayList<>(known);
    more.addLast(app);
    return new SwitchApps(more, gotos);
  }

  /** Replaces {@link SwitchApp#addGotos} of the pipeline's app of this name. */
  public SwitchApps withGotos(String app, BiConsumer<Table, SwitchView> addGotos) {
    Map<String, BiConsumer<Table, SwitchView>> more = new LinkedHashMap<>(gotos);
    more.put(app, addGotos);
    return new SwitchApps(known, more);
  }

  /** True if no app of the pipeline comes from a jar or from the class path. */
  public boolean hasAll(PipelineDesign design) {
    return design.apps().stream()
        .allMatch(app -> app.jar() == null && known.stream().anyMatch(each -> isKindOf(app, each)));
  }

  /**
   * Loads and configures a pipeline's apps.
   *
   * @throws BadFile at the first app that is unknown or whose configuration is wrong
   */
  public AppPipeline load(PipelineSource source) {
    // Apps of one jar share a class loader, so that they can read each other's facts.
    Map<Path, List<SwitchApp<?>>> jars = new LinkedHashMap<>();
    return new AppPipeline(source.design(), app -> find(app, jars), gotos);
  }

  private SwitchApp<?> find(App app, Map<Path, List<SwitchApp<?>>> jars) {
    Path jar = app.jar();
    List<SwitchApp<?>> candidates =
        new ArrayList<>(jar == null ? known : jars.computeIfAbsent(jar, _ -> inJar(app, jar)));
    if (jar == null && candidates.stream().noneMatch(each -> isKindOf(app, each))) {
      candidates.addAll(provided(app, () -> ServiceLoader.load(SwitchApp.class)));
    }
    return candidates.stream()
        .filter(each -> isKindOf(app, each))
        .findFirst()
        .orElseThrow(() -> unknown(app, candidates));
  }

  private static boolean isKindOf(App app, SwitchApp<?> code) {
    return code.names().stream().anyMatch(app.kind()::equalsIgnoreCase)
        || code.getClass().getName().equals(app.kind());
  }

  /** The loader stays open, because an app may load further classes at any time. */
  private static List<SwitchApp<?>> inJar(App app, Path jar) {
    if (!Files.isReadable(jar)) {
      throw app.place()
          .bad("cannot read " + jar, "write the path of the jar, relative to this file");
    }
    try {
      URLClassLoader loader =
          new URLClassLoader(new URL[] {jar.toUri().toURL()}, SwitchApp.class.getClassLoader());
      if (loader.findResource(SERVICES) == null) {
        throw app.place()
            .bad(jar + " is not a jar that lists apps", "name the app's class in its " + SERVICES);
      }
      return provided(app, () -> ServiceLoader.load(SwitchApp.class, loader));
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<SwitchApp<?>> provided(App app, Supplier<ServiceLoader<?>> services) {
    List<SwitchApp<?>> found = new ArrayList<>();
    try {
      services.get().forEach(each -> found.add((SwitchApp<?>) each));
    } catch (UnsupportedClassVersionError e) {
      throw app.place()
          .bad(
              "an app was compiled for a newer Java",
              "compile it with --release " + Runtime.version().feature());
    } catch (ServiceConfigurationError | LinkageError e) {
      throw app.place()
          .bad(
              "an app cannot be loaded: "
                  + e.getMessage()
                  + (e.getCause() == null ? "" : " (" + e.getCause() + ")"),
              SERVICES + " must name public classes with a public constructor without parameters");
    }
    return found;
  }

  private static BadFile unknown(App app, List<SwitchApp<?>> candidates) {
    List<String> names = candidates.stream().flatMap(each -> each.names().stream()).toList();
    String advice = Nearest.advice(app.kind(), names, "the available apps are");
    if (app.jar() == null && app.kind().equals(app.name())) {
      advice += (advice.endsWith("?") ? " Or" : "; or") + " add its \"kind:\" or \"jar:\"";
    }
    return app.place()
        .bad(
            "there is no app "
                + Entry.quoted(app.kind())
                + (app.jar() == null ? "" : " in " + app.jar()),
            advice);
  }
}
