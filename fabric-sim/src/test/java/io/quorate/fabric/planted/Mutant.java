package io.quorate.fabric.planted;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fastpath.CompiledProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * The core and the simulator with a bug in them: a class loader that defines both anew, with the
 * patched classes among them. All else, the checkers above all, is shared with who made it.
 */
public final class Mutant extends ClassLoader {

  /** The name of the fast path's source in a patch, and of its bytecode among the classes. */
  static final String PROGRAM = "fastpath.c";

  private final Map<String, byte[]> patched;

  private final Predicate<String> isDefinedAnew;

  private Mutant(Map<String, byte[]> patched, Predicate<String> isDefinedAnew) {
    super(Mutant.class.getClassLoader());
    this.isDefinedAnew = isDefinedAnew;
    this.patched = patched;
    setDefaultAssertionStatus(true);
  }

  /**
   * Plants a bug.
   *
   * @throws IllegalStateException if its patch does not fit the source, or does not compile
   */
  static Mutant of(PlantedBug bug) {
    return of(bug, Mutant::isCoreOrSimulator);
  }

  /** As above, in other classes, which must include all that use the patched ones. */
  public static Mutant of(PlantedBug bug, Predicate<String> isDefinedAnew) {
    return new Mutant(compile(bug), isDefinedAnew);
  }

  /**
   * The source files with a bug in them, by name.
   *
   * @throws IllegalStateException if its patch does not fit them
   */
  public static Map<String, String> sources(PlantedBug bug) {
    Map<String, String> sources = new TreeMap<>();
    for (PlantedBug.Edit edit : bug.edits()) {
      sources.merge(
          edit.file(), edit.applied(source(edit.file())), (before, once) -> edit.applied(before));
    }
    return sources;
  }

  /** The core and the simulator as they are. */
  static Mutant sound() {
    return new Mutant(Map.of(), Mutant::isCoreOrSimulator);
  }

  private static boolean isCoreOrSimulator(String name) {
    return name.matches(
        "io[.]quorate[.](paxos|fabric|hosts|sim|base[.](file|index|program|random))[.].*");
  }

  private static String source(String file) {
    if (file.equals(PROGRAM)) {
      return CompiledProgram.source();
    }
    Path source =
        Stream.of(
                "libraries/base",
                "paxos-core",
                "libraries/paxos-node",
                "services/paxos-store",
                "libraries/fabric-description",
                "libraries/switch-apps",
                "libraries/service-hosts",
                "libraries/fabric-model",
                "fabric-sim",
                "services/controller")
            .map(TestFabrics.root()::resolve)
            .map(module -> module.resolve("src/main/java/io/quorate").resolve(file + ".java"))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no source " + file));
    try {
      return Files.readString(source);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read " + source, e);
    }
  }

  // ---------------------------------------------------------------- to compile

  private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

  /** Stays open: what it has read of the class path and the JDK serves all patches. */
  private static final StandardJavaFileManager CLASS_PATH =
      JAVAC.getStandardFileManager(null, null, StandardCharsets.UTF_8);

  /** The classes with the bug in them, by name. */
  static Map<String, byte[]> compile(PlantedBug bug) {
    Map<String, String> sources = sources(bug);
    String program = sources.get(PROGRAM);
    if (program != null) {
      if (sources.size() > 1) {
        throw new IllegalStateException(bug + " patches both C and Java");
      }
      return new TreeMap<>(Map.of(PROGRAM, CompiledProgram.of(program)));
    }
    DiagnosticCollector<JavaFileObject> complaints = new DiagnosticCollector<>();
    Map<String, ByteArrayOutputStream> classes = new TreeMap<>();
    List<Source> units =
        sources.entrySet().stream()
            .map(each -> new Source("io/quorate/" + each.getKey(), each.getValue()))
            .toList();
    boolean fine =
        JAVAC
            .getTask(
                null,
                new InMemory(CLASS_PATH, classes),
                complaints,
                List.of("-proc:none", "-nowarn", "-parameters"),
                null,
                units)
            .call();
    if (!fine) {
      throw new IllegalStateException(bug + " does not compile: " + complaints.getDiagnostics());
    }
    Map<String, byte[]> compiled = new TreeMap<>();
    classes.forEach((name, bytes) -> compiled.put(name, bytes.toByteArray()));
    return compiled;
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String path, String text) {
      super(URI.create("string:///" + path + Kind.SOURCE.extension), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, ByteArrayOutputStream> classes;

    InMemory(JavaFileManager above, Map<String, ByteArrayOutputStream> classes) {
      super(above);
      this.classes = classes;
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String name, JavaFileObject.Kind kind, @Nullable FileObject sibling) {
      return new SimpleJavaFileObject(URI.create("memory:///" + name + kind.extension), kind) {
        @Override
        public OutputStream openOutputStream() {
          return classes.computeIfAbsent(name, each -> new ByteArrayOutputStream());
        }
      };
    }
  }

  // ---------------------------------------------------------------- to load

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!isDefinedAnew.test(name)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded == null) {
        byte[] bytes = bytes(name);
        loaded = defineClass(name, bytes, 0, bytes.length);
      }
      return loaded;
    }
  }

  @Override
  public @Nullable InputStream getResourceAsStream(String name) {
    byte[] program = name.endsWith("/fastpath.bpf") ? patched.get(PROGRAM) : null;
    return program == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(program);
  }

  byte[] bytes(String name) throws ClassNotFoundException {
    byte[] mutated = patched.get(name);
    if (mutated != null) {
      return mutated;
    }
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /**
   * The campaign, in this world: what is wrong with a seed's run on a fabric, nothing if it is
   * fine.
   */
  BiFunction<String, Long, List<String>> trial() {
    return make(Trial.class);
  }

  /**
   * A trial as it is in this world.
   *
   * @param type its types, and all that goes in and out, must be the JDK's
   */
  @SuppressWarnings("unchecked") // It is of the same source as the type, and both worlds share its.
  public <T> BiFunction<T, Long, List<String>> make(
      Class<? extends BiFunction<T, Long, List<String>>> type) {
    try {
      return (BiFunction<T, Long, List<String>>)
          loadClass(type.getName()).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
