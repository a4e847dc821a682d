package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each library works with only those dependencies that Maven gives to a program that uses it. */
@Tag("slow")
final class LibraryAloneTest {

  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<dependency>.*?<artifactId>(.*?)</artifactId>(.*?)</dependency>", Pattern.DOTALL);
  private static final Pattern NOT_PASSED_ON =
      Pattern.compile("<scope>(test|provided)</scope>|<optional>true</optional>");

  @ParameterizedTest
  @CsvSource({
    "checkers, CheckHistory, invalid",
    "fabric-flow, SwitchFrame, port 2",
    "telemetry, CollectSample, 1 flow; \"nowhere\" is not an IP address and port",
    "openflow, GreetSwitch, OpenFlow type 0; OVSDB {",
    "trunk, SendMessage, 3 bytes",
    "paxos-node, ReplicateValue, ok blue",
    "paxos-store, ServeKey, revision 2; quorate_store_keys 1.0"
  })
  void aSmallProgramRuns(String library, String program, String result, @TempDir Path folder)
      throws Exception {
    try (URLClassLoader alone =
        new URLClassLoader(classPath(library), ClassLoader.getPlatformClassLoader())) {
      Class<?> type = alone.loadClass(LibraryUses.class.getName() + "$" + program);
      Callable<?> use = (Callable<?>) type.getConstructor(Path.class).newInstance(folder);

      assertThat(use.call()).isEqualTo(result);
    }
  }

  @Test
  void nodesComeWithoutTheFabric() throws IOException {
    assertThat(artifacts("paxos-node"))
        .filteredOn(ModulesTest.modules()::containsKey)
        .containsExactly("base", "paxos-core", "paxos-node", "trunk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"checkers", "fabric-flow", "telemetry", "openflow"})
  void librariesThatReadNoYamlComeWithoutAParser(String library) throws IOException {
    assertThat(artifacts(library)).noneMatch(each -> each.contains("yaml"));
  }

  /** The library and the artifacts that its POM passes on, followed through our own modules. */
  private static Set<String> artifacts(String library) throws IOException {
    Set<String> all = new TreeSet<>(Set.of(library));
    if (isOurs(library)) {
      String pom = Files.readString(ModulesTest.folder(library).resolve("pom.xml"));
      String unconditional = pom.split("<build>|<profiles>", 2)[0];
      for (MatchResult each : DEPENDENCY.matcher(unconditional).results().toList()) {
        if (!NOT_PASSED_ON.matcher(each.group(2)).find()) {
          all.addAll(artifacts(each.group(1)));
        }
      }
    }
    return all;
  }

  private static boolean isOurs(String artifact) throws IOException {
    return ModulesTest.modules().containsKey(artifact);
  }

  /** The programs, and those entries of this JVM's class path that come with the library. */
  private static URL[] classPath(String library) throws IOException {
    // Netty, Micrometer and Prometheus consist of several jars that bring each other along.
    String names =
        String.join("|", artifacts(library))
            .replaceAll("(netty|micrometer|prometheus)-[^|]*", "$1-[a-z-]+");
    Pattern wanted =
        Pattern.compile(".*/(%s)(/target/classes/?|-\\d[^/]*(?<!-tests)\\.jar)".formatted(names));
    List<URL> urls = new ArrayList<>();
    urls.add(LibraryUses.class.getProtectionDomain().getCodeSource().getLocation());
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (wanted.matcher(entry.replace(File.separatorChar, '/')).matches()) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    }
    return urls.toArray(URL[]::new);
  }
}
