package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launcher fetches Knossos. Maven is the real one, but offline: Clojars is a folder that holds
 * a stand-in for Knossos, and Maven Central is the local repository that the build has filled.
 */
@Tag("real")
@Tag("long")
final class KnossosIT {

  private static final Path LAUNCHER = Invocation.ROOT.resolve("quorate");
  private static final Path DOWNLOAD = Invocation.ROOT.resolve("tools/knossos/pom.xml");

  /** It finds every history valid, by way of a dependency. */
  private static final Map<String, String> STAND_IN =
      Map.of(
          "knossos/model.clj",
          "(ns knossos.model) (defn cas-register [value] value)",
          "knossos/search.clj",
          "(ns knossos.search) (defn results [search _ _] search) (defn abort! [_ _])",
          "knossos/wgl.clj",
          "(ns knossos.wgl (:require needed.core)) (defn start-analysis [_ _] needed.core/valid)",
          "knossos/linear.clj",
          "(ns knossos.linear) (defn start-analysis [_ _] nil)");

  @TempDir private Path temp = Path.of("");

  @BeforeEach
  void keepMavenOffline() throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "the launcher needs bash");
    String maven = Invocation.of(temp, List.of("bash", "-c", "command -v mvn")).out().strip();
    assumeTrue(!maven.isEmpty(), "there is no mvn on the path");
    String built = System.getProperty("user.home") + "/.m2/repository";
    Path settings =
        Files.writeString(
            temp.resolve("settings.xml"),
            """
            <settings>
              <localRepository>%s</localRepository>
              <mirrors>
                <mirror><id>clojars-folder</id><mirrorOf>clojars</mirrorOf><url>%s</url></mirror>
                <mirror><id>built</id><mirrorOf>*</mirrorOf><url>%s</url></mirror>
              </mirrors>
            </settings>
            """
                .formatted(
                    temp.resolve("local"),
                    Files.createDirectory(temp.resolve("clojars")).toUri(),
                    Path.of(System.getProperty("localRepository", built)).toUri()));
    Path wrapper =
        Files.writeString(
            Files.createDirectory(temp.resolve("bin")).resolve("mvn"),
            "#!/bin/sh\nexec '%s' -o -Daether.offline.protocols=file -s '%s' -gs '%2$s' \"$@\"\n"
                .formatted(maven, settings));
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void itIsFetchedOnceAndEveryFailureIsOneLine() throws IOException, InterruptedException {
    Invocation unpublished = check(LAUNCHER);
    assertThat(unpublished.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(unpublished.err()).hasLineCount(2);
    assertThat(unpublished.err().lines().toList().getLast())
        .startsWith("quorate: cannot fetch Knossos: Could not find artifact knossos:knossos")
        .contains("QUORATE_CLASSPATH");
    assertThat(temp.resolve("cache/quorate")).isEmptyDirectory();

    publishStandIn();
    Invocation first = check(installed());
    assertThat(first.exitCode()).as(first.err()).isZero();
    Path cache = cache();
    assertThat(first.err()).isEqualTo("quorate: fetching Knossos into " + cache + " (once)\n");
    assertThat(first.out()).contains("\"engine\":\"knossos\"");

    Files.writeString(temp.resolve("bin/mvn"), "#!/bin/sh\nexit 1\n");
    assertFineAndSilent(check(LAUNCHER));
    assertFineAndSilent(
        check(LAUNCHER, "XDG_CACHE_HOME=" + temp + "/other", "QUORATE_CLASSPATH=" + cache + "/*"));
    assertThat(temp.resolve("other")).doesNotExist();

    Files.delete(cache.resolve("needed.needed-1.jar"));
    Invocation damaged = check(LAUNCHER);
    assertThat(damaged.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(damaged.err())
        .isEqualTo(
            "quorate: Knossos cannot be loaded: its dependency needed.core is not on the class path;"
                + " delete %s to fetch it again\n",
            cache);
  }

  @Test
  void withoutMavenItSaysSo() throws IOException, InterruptedException {
    Files.delete(temp.resolve("bin/mvn"));
    String tools = "for each in bash grep cksum; do ln -s \"$(command -v $each)\" bin; done";
    Invocation.of(temp, List.of("bash", "-c", tools));

    Invocation call = check(installed(), "PATH=" + temp.resolve("bin"));

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err()).hasLineCount(1).contains("cannot fetch Knossos without Maven");
  }

  @Test
  void helpFetchesNothing() throws IOException, InterruptedException {
    assertFineAndSilent(call(LAUNCHER, List.of(), "check", "--engine=knossos", "--help"));
  }

  @Test
  void theVersionsAreThoseOfTheBuild() throws IOException {
    Path build = Invocation.ROOT.resolve("pom.xml");

    for (String before :
        List.of(
            "<knossos.version>",
            "<clojure.version>",
            "maven-dependency-plugin</artifactId>\\s*<version>")) {
      assertThat(version(DOWNLOAD, before)).isEqualTo(version(build, before));
    }
  }

  private static String version(Path pom, String before) throws IOException {
    return Pattern.compile(before + "([^<]+)")
        .matcher(Files.readString(pom))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static void assertFineAndSilent(Invocation call) {
    assertThat(call.err()).isEmpty();
    assertThat(call.exitCode()).isZero();
  }

  private Invocation check(Path launcher, String... environment)
      throws IOException, InterruptedException {
    String words = "check cas-register-ok --initial 0 --engine knossos --budget 5min --json";
    return call(launcher, List.of(environment), words.split(" ", -1));
  }

  private Invocation call(Path launcher, List<String> environment, String... words)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "QUORATE_CLASSPATH=",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CACHE_HOME=" + temp.resolve("cache"),
                "PATH=" + temp.resolve("bin") + ":" + System.getenv("PATH")));
    command.addAll(environment);
    command.add(launcher.toString());
    command.addAll(List.of(words));
    return Invocation.of(temp, command);
  }

  private Path cache() throws IOException {
    try (Stream<Path> all = Files.list(temp.resolve("cache/quorate"))) {
      List<Path> folders = all.filter(Files::isDirectory).toList();
      assertThat(folders).hasSize(1);
      return folders.getFirst();
    }
  }

  /** The launcher in the layout that {@code quorate package} makes. */
  private Path installed() throws IOException {
    Path share = Files.createDirectories(temp.resolve("prefix/share/quorate"));
    for (String each : List.of("cli/target/quorate.jar", "tools", "histories")) {
      Path original = Invocation.ROOT.resolve(each);
      Files.createSymbolicLink(share.resolve(original.getFileName()), original);
    }
    return Files.copy(
        LAUNCHER, Files.createDirectory(temp.resolve("prefix/bin")).resolve("quorate"));
  }

  private void publishStandIn() throws IOException {
    publish(
        "needed",
        "1",
        "",
        Map.of("needed/core.clj", "(ns needed.core) (def valid {:valid? true})"));
    publish(
        "knossos",
        version(DOWNLOAD, "<knossos.version>"),
        "<dependency>" + coordinates("needed", "1") + "</dependency>",
        STAND_IN);
  }

  private static String coordinates(String name, String version) {
    return "<groupId>%1$s</groupId><artifactId>%1$s</artifactId><version>%2$s</version>"
        .formatted(name, version);
  }

  private void publish(String name, String version, String dependency, Map<String, String> files)
      throws IOException {
    Path folder = Files.createDirectories(temp.resolve(Path.of("clojars", name, name, version)));
    Files.writeString(
        folder.resolve(name + "-" + version + ".pom"),
        "<project><modelVersion>4.0.0</modelVersion>%s<dependencies>%s</dependencies></project>"
            .formatted(coordinates(name, version), dependency));
    try (ZipOutputStream jar =
        new ZipOutputStream(Files.newOutputStream(folder.resolve(name + "-" + version + ".jar")))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        jar.putNextEntry(new ZipEntry(file.getKey()));
        jar.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
