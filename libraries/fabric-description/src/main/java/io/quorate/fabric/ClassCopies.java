package io.quorate.fabric;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.disk.UncheckedIo;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * Keeps the classes that a fabric names beside a copy of its file, so that the directory works
 * anywhere. A copy is named by its hash: {@code classes/sha-0a1b2c3d4e5f/raft.jar}.
 */
public final class ClassCopies {

  /** The folder of the copies. */
  public static final String FOLDER = "classes";

  /** A saved run only names a larger jar or directory. */
  public static final long SAVED_BYTES_MAX = 100L << 20;

  private static final String CLASS_FILE = "([\\p{javaJavaIdentifierPart}]+/)*[^/]+\\.class";
  private static final int HASH_BYTES = 6;

  private ClassCopies() {}

  /**
   * Copies each jar or directory of up to so many bytes.
   *
   * @return the fabric that names the copies, to be written into the directory
   */
  public static Fabric into(Path directory, Fabric fabric, long bytesMax) {
    return fabric.withClasses(type ->
        type.on(
            directory,
            type.path().stream()
                .flatMap(each -> UncheckedIo.get(() -> withNamedJars(each)))
                .map(each -> UncheckedIo.get(() -> copy(each, directory, bytesMax)))
                .distinct()
                .toList()));
  }

  /** The fabric's text with the names that its copies would have, for comparisons. */
  public static String text(Fabric fabric) {
    return FabricFile.write(into(Path.of(""), fabric, -1));
  }

  /** A manifest names further jars by paths that start at its own jar. */
  private static Stream<Path> withNamedJars(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      return Stream.of(entry);
    }
    try (JarFile jar = new JarFile(entry.toFile())) {
      Manifest manifest = Objects.requireNonNullElse(jar.getManifest(), new Manifest());
      String named = manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      Stream<Path> others =
          Stream.ofNullable(named)
              .flatMap(each -> Stream.of(each.strip().split(" +")))
              .map(entry::resolveSibling)
              .filter(Files::exists);
      return Stream.concat(Stream.of(entry), others);
    }
  }

  private static String copy(Path entry, Path directory, long bytesMax) throws IOException {
    Path root = entry.toRealPath();
    List<Path> files = filesIn(root);
    String name =
        "%s/sha-%s/%s"
            .formatted(
                FOLDER,
                hash(root, files),
                String.valueOf(root.getFileName()).replaceAll("[^\\w.-]", "_"));
    Path copy = directory.resolve(name);
    long bytes = files.stream().mapToLong(each -> each.toFile().length()).sum();
    if (bytes <= bytesMax && !Files.exists(copy)) {
      for (Path file : files) {
        Path target = copy.resolve(root.relativize(file));
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.copy(file, target);
      }
    }
    return name;
  }

  /** The working directory, or one above it, has private files and earlier runs too. */
  private static List<Path> filesIn(Path root) throws IOException {
    boolean takesAll = !Path.of("").toRealPath().startsWith(root);
    try (Stream<Path> tree = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
      return tree.filter(Files::isRegularFile)
          .filter(each -> takesAll || root.relativize(each).toString().matches(CLASS_FILE))
          .sorted()
          .toList();
    }
  }

  private static String hash(Path root, List<Path> files) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (Path file : files) {
        digest.update(root.relativize(file).toString().getBytes(UTF_8));
        Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      }
      return HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JVM has SHA-256", e);
    }
  }
}
