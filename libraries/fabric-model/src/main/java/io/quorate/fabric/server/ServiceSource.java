package io.quorate.fabric.server;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.OwnService;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.TextService;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's service classes, as given on the command line.
 *
 * @param service {@code PATH:CLASS}, such as {@code target/tickets.jar:com.example.Tickets}; the
 *     path is a colon-separated list of jars and directories
 * @param model name of the {@link ServiceModel} class on the same path; null for none
 */
public record ServiceSource(String service, @Nullable String model) {

  private static final String EXAMPLE = "write it like target/tickets.jar:com.example.Tickets";
  private static final String CLASS = ".class";

  /** Name of the service's class, without its package and in lower case. */
  public String name() {
    return service
        .substring(service.lastIndexOf(File.pathSeparatorChar) + 1)
        .replaceFirst(".*[.$]", "")
        .toLowerCase(Locale.ROOT);
  }

  /** Returns {@code PATH:CLASS} with absolute paths, for use in another working directory. */
  public String fromAnywhere() {
    int colon = service.lastIndexOf(File.pathSeparatorChar);
    return path(service.substring(0, colon)).stream()
            .map(each -> each.toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator))
        + service.substring(colon);
  }

  /**
   * Loads the classes.
   *
   * @throws BadFile if the syntax is wrong, a file or class is missing, or a class is unusable
   */
  public OwnService load() {
    int colon = service.lastIndexOf(File.pathSeparatorChar);
    if (colon < 1 || colon == service.length() - 1) {
      throw BadFile.whole("service \"" + service + "\"", "is not of the form PATH:CLASS", EXAMPLE);
    }
    List<Path> path = path(service.substring(0, colon));
    ClassLoader loader = loader(path);
    Constructor<? extends TextService> copies =
        constructor(loader, path, service.substring(colon + 1), TextService.class);
    TextService first = create(copies);
    @SuppressWarnings("rawtypes")
    ServiceModel<?> specification =
        model == null ? null : create(constructor(loader, path, model, ServiceModel.class));
    return new OwnService(() -> create(copies), first::request, specification, null, this);
  }

  /**
   * Loads a {@link ServiceModel} without a service, from {@code PATH:CLASS}.
   *
   * @throws BadFile as {@link #load} does
   */
  public static Model<?> loadModel(String source) {
    ServiceModel<?> specification = create(constructor("model", source, ServiceModel.class));
    return new RequestModel<>(specification);
  }

  /**
   * Loads an {@link OrderingProtocol} from {@code PATH:CLASS}.
   *
   * @throws BadFile as {@link #load} does
   */
  public static Supplier<OrderingProtocol> loadProtocol(String source) {
    Constructor<? extends OrderingProtocol> members =
        constructor("protocol", source, OrderingProtocol.class);
    var _ = create(members);
    return () -> create(members);
  }

  private static <T> Constructor<? extends T> constructor(
      String noun, String source, Class<T> kind) {
    int colon = source.lastIndexOf(File.pathSeparatorChar);
    String subject = noun + " \"" + source + "\"";
    if (colon < 1 || colon == source.length() - 1) {
      throw BadFile.whole(subject, "is not of the form PATH:CLASS", EXAMPLE);
    }
    List<Path> path = path(subject, source.substring(0, colon), EXAMPLE);
    return constructor(loader(path), path, source.substring(colon + 1), kind);
  }

  /**
   * Loads classes from a colon-separated list of jars and directories.
   *
   * @throws BadFile about {@code subject} if one of them is missing
   */
  public static ClassLoader loader(String subject, String classPath) {
    return loader(path(subject, classPath, "name jars and directories, separated by colons"));
  }

  private List<Path> path(String text) {
    return path("service \"" + service + "\"", text, EXAMPLE);
  }

  private static List<Path> path(String subject, String text, String advice) {
    List<Path> path = new ArrayList<>();
    for (String each : text.split(File.pathSeparator, -1)) {
      Path file = Path.of(each);
      if (each.isEmpty() || !Files.exists(file)) {
        throw BadFile.whole(
            subject, "there is no file or directory " + (each.isEmpty() ? "\"\"" : each), advice);
      }
      if (each.endsWith(".java")) {
        throw BadFile.whole(
            subject, each + " is a source file", "compile it, and name the directory or the jar");
      }
      path.add(file);
    }
    return path;
  }

  /** The loader is never closed, because a class may load others at any time. */
  @SuppressWarnings("resource")
  private static ClassLoader loader(List<Path> path) {
    URL[] urls =
        path.stream()
            .map(file -> {
              try {
                return file.toUri().toURL();
              } catch (MalformedURLException e) {
                throw new IllegalArgumentException(e);
              }
            })
            .toArray(URL[]::new);
    return new URLClassLoader(urls, ServiceSource.class.getClassLoader());
  }

  private static <T> Constructor<? extends T> constructor(
      ClassLoader loader, List<Path> path, String name, Class<T> kind) {
    try {
      Class<?> found = Class.forName(name, true, loader);
      if (!kind.isAssignableFrom(found)) {
        throw bad(name, "does not implement " + kind.getName(), "see docs/test/testkit.md");
      }
      Constructor<? extends T> constructor = found.asSubclass(kind).getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor;
    } catch (ClassNotFoundException e) {
      List<String> known = classes(path);
      throw bad(
          name,
          "is not in "
              + String.join(File.pathSeparator, path.stream().map(Path::toString).toList()),
          known.stream()
              .filter(each -> each.endsWith("." + name))
              .findFirst()
              .or(() -> Nearest.of(name, known))
              .map(near -> "did you mean " + near + "?")
              .orElse("name it with its package, like com.example.Tickets"));
    } catch (NoSuchMethodException e) {
      throw bad(name, "has no constructor without parameters", "add one");
    } catch (UnsupportedClassVersionError e) {
      throw bad(
          name,
          "was compiled for a newer Java than this one, " + Runtime.version().feature(),
          "compile it with --release " + Runtime.version().feature());
    } catch (LinkageError e) {
      throw bad(
          name, "cannot be loaded: " + e, "also name the jars that it needs: a.jar:b.jar:" + name);
    }
  }

  private static <T> T create(Constructor<T> constructor) {
    String name = constructor.getDeclaringClass().getName();
    try {
      return constructor.newInstance();
    } catch (InvocationTargetException e) {
      throw bad(name, "cannot be created: " + e.getCause(), "its constructor must not throw");
    } catch (ReflectiveOperationException e) {
      throw bad(name, "cannot be created: " + e, "it must be a concrete class");
    }
  }

  private static BadFile bad(String name, String what, String mend) {
    return BadFile.whole("class " + name, what, mend);
  }

  /** Lists the classes on the path, to suggest one for a mistyped name. */
  private static List<String> classes(List<Path> path) {
    List<String> names = new ArrayList<>();
    for (Path each : path) {
      try {
        if (Files.isDirectory(each)) {
          try (Stream<Path> files = Files.walk(each)) {
            files.map(file -> each.relativize(file).toString()).forEach(names::add);
          }
        } else {
          try (JarFile jar = new JarFile(each.toFile())) {
            jar.stream().forEach(entry -> names.add(entry.getName()));
          }
        }
      } catch (IOException e) {
        // An unreadable entry only means fewer suggestions.
      }
    }
    return names.stream()
        .filter(name -> name.endsWith(CLASS) && !name.contains("$"))
        .map(name -> name.substring(0, name.length() - CLASS.length()).replace('/', '.'))
        .toList();
  }
}
