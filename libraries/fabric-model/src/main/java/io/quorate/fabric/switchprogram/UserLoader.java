package io.quorate.fabric.switchprogram;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.UserClass;
import io.quorate.spi.OrderingProtocol;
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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Loads a user's classes. Those on the same path share a class loader. Thread-safe. */
public final class UserLoader {

  private static final String CLASS = ".class";

  /** A campaign would otherwise load and compile the classes again for each run. */
  private static final Map<List<Path>, ClassLoader> LOADERS =
      Collections.synchronizedMap(new LinkedHashMap<>());

  private UserLoader() {}

  /** Loads a protocol; throws a {@link BadFile} if it is missing or unusable. */
  public static Supplier<OrderingProtocol> protocol(UserClass type) {
    Constructor<? extends OrderingProtocol> members =
        constructor("protocol", type, type.name(), OrderingProtocol.class);
    return () -> create(members);
  }

  /** The constructor of a class on the path of {@code onPath}. The noun begins a message. */
  public static <T> Constructor<? extends T> constructor(
      String noun, UserClass onPath, String name, Class<T> kind) {
    List<Path> path = onPath.path();
    return constructor(loader(noun + " " + Entry.quoted(onPath.text()), path), path, name, kind);
  }

  /**
   * Loads classes from jars and directories.
   *
   * @throws BadFile about {@code subject} if one of them is missing
   */
  public static ClassLoader loader(String subject, List<Path> path) {
    for (Path each : path) {
      if (!Files.exists(each)) {
        throw BadFile.whole(
            subject,
            "there is no file or directory " + each,
            "name the jars and directories, separated by colons; for a saved run, with --class-path");
      }
      if (each.toString().endsWith(".java")) {
        throw BadFile.whole(
            subject, each + " is a source file", "compile it, and name the directory or the jar");
      }
    }
    return LOADERS.computeIfAbsent(path, UserLoader::loader);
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
    return new URLClassLoader(urls, UserLoader.class.getClassLoader());
  }

  private static <T> Constructor<? extends T> constructor(
      ClassLoader loader, List<Path> path, String name, Class<T> kind) {
    try {
      Class<?> found = Class.forName(name, true, loader);
      if (!kind.isAssignableFrom(found)) {
        throw bad(
            name,
            "does not implement " + kind.getName(),
            kind == OrderingProtocol.class
                ? "see docs/test/protocols.md"
                : "see docs/test/testkit.md");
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
              .filter(each -> ("." + each.replace('$', '.')).endsWith("." + name))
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

  public static <T> T create(Constructor<T> constructor) {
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
