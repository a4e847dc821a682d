import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rewrites some classes of the program's jar as class files of version 52 (Java 8).
 *
 * <p>Those older than version 50, such as picocli's, have no stack maps. Java then verifies them in
 * the slow old way and keeps none of them in its ahead-of-time cache, which was more than half of
 * the time that a short command took.
 *
 * <p>The jar's main class is also rewritten, so that an older Java can run it far enough to say
 * what is missing.
 *
 * <p>{@code ClassVersions JAR CLASS}; run by the build when it has packed the jar.
 */
public final class ClassVersions {
  private static final int WITH_STACK_MAPS = 50;
  private static final int JAVA_8 = 52;

  public static void main(String[] args) throws IOException {
    URI jar = URI.create("jar:" + Path.of(args[0]).toUri());
    String entry = args[1].replace('.', '/') + ".class";
    try (FileSystem files = FileSystems.newFileSystem(jar, Map.of())) {
      ClassFile format =
          ClassFile.of(
              StackMapsOption.GENERATE_STACK_MAPS,
              ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(
                          each -> {
                            Path file = files.getPath(path(each.descriptorString()));
                            return Files.exists(file) ? open(file) : null;
                          })
                      .orElse(ClassHierarchyResolver.defaultResolver())));
      List<Path> classes;
      try (Stream<Path> all = Files.walk(files.getPath("/"))) {
        classes =
            all.filter(each -> each.toString().endsWith(".class") && !each.startsWith("/META-INF"))
                .toList();
      }
      for (Path each : classes) {
        byte[] bytes = Files.readAllBytes(each);
        if (major(bytes) < WITH_STACK_MAPS || each.endsWith(entry)) {
          FileTime time = Files.getLastModifiedTime(each);
          ClassModel old = format.parse(bytes);
          Files.write(each, format.transformClass(old, atVersion(JAVA_8)));
          Files.setLastModifiedTime(each, time);
        }
      }
    }
  }

  private static int major(byte[] bytes) {
    return (bytes[6] & 0xff) << 8 | bytes[7] & 0xff;
  }

  private static String path(String descriptor) {
    return "/" + descriptor.substring(1, descriptor.length() - 1) + ".class";
  }

  private static InputStream open(Path file) {
    try {
      return Files.newInputStream(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Method bodies are rebuilt, because only then are stack maps generated. */
  private static ClassTransform atVersion(int major) {
    ClassTransform version =
        (builder, element) -> {
          if (element instanceof ClassFileVersion) {
            builder.withVersion(major, 0);
          } else {
            builder.with(element);
          }
        };
    return version.andThen(
        ClassTransform.transformingMethodBodies((code, each) -> code.with(each)));
  }
}
