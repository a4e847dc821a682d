package io.quorate.cli.api;

import com.sun.source.util.JavacTask;
import io.quorate.cli.api.ApiList.Line;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * What a checkout offers, as the compiler reads it from the declarations in its sources. That needs
 * no build and no library; a library's type therefore has the name by which the source calls it.
 *
 * @param listed the offered signatures
 * @param implied signatures that are not listed, but hold for a program that relies on them
 * @param leaks for each offered type, the internal types that its signatures name
 * @param canonical the canonical constructor of each offered record
 */
record Api(ApiList listed, ApiList implied, ApiList leaks, ApiList canonical) {

  static Api of(Sources sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of());
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, sources.roots());
      Iterable<? extends JavaFileObject> offered =
          files.getJavaFileObjectsFromPaths(sources.offered());
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, files, diagnostics, List.of("-proc:none"), null, offered);
      task.parse();
      for (Diagnostic<?> diagnostic : diagnostics.getDiagnostics()) {
        if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
          throw new IllegalStateException(diagnostic.toString());
        }
      }
      return of(offeredTypes(sources, task), task);
    }
  }

  private static Api of(Set<TypeElement> offered, JavacTask task) {
    List<Line> listed = new ArrayList<>();
    List<Line> implied = new ArrayList<>();
    List<Line> leaks = new ArrayList<>();
    List<Line> canonical = new ArrayList<>();
    for (TypeElement type : offered) {
      String name = TypeNames.of(type);
      TypeApi api = new TypeApi(type, task.getElements(), task.getTypes());
      api.listed().forEach(each -> listed.add(new Line(name, each)));
      api.implied().forEach(each -> implied.add(new Line(name, each)));
      api.canonical().forEach(each -> canonical.add(new Line(name, each)));
      api.named().stream()
          .filter(each -> each.getQualifiedName().toString().startsWith("io.quorate."))
          .filter(each -> !offered.contains(each))
          .forEach(each -> leaks.add(new Line(name, TypeNames.of(each))));
    }
    return new Api(
        ApiList.of(listed.stream()),
        ApiList.of(implied.stream()),
        ApiList.of(leaks.stream()),
        ApiList.of(canonical.stream()));
  }

  private static Set<TypeElement> offeredTypes(Sources sources, JavacTask task) {
    return new LinkedHashSet<>(
        sources.offeredBelowRoots().stream()
            .map(file -> file.replaceFirst("\\.java$", "").replace('/', '.'))
            .map(task.getElements()::getTypeElement)
            .filter(Objects::nonNull)
            .flatMap(Api::withNested)
            .toList());
  }

  private static Stream<TypeElement> withNested(TypeElement type) {
    return TypeApi.isVisible(type)
        ? Stream.concat(
            Stream.of(type),
            ElementFilter.typesIn(type.getEnclosedElements()).stream().flatMap(Api::withNested))
        : Stream.of();
  }
}
