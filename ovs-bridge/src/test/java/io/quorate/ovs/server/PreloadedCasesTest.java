package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.hosts.step.Revision;
import io.quorate.ovs.Live;
import io.quorate.ovs.server.CaseBench.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the cases of {@code service-hosts/src/test/c/cases} once on plain Linux and twice under the
 * library. With {@code -Dcases=PATTERN} it runs only some cases, and prints their output. The cases
 * load the libraries of OpenSSL and Redis.
 */
@Live(programs = {"cc", "unshare", "nsenter", "openssl", "redis-server"})
final class PreloadedCasesTest {

  private static final Path SOURCES = PreloadedServer.SOURCES.resolve("cases");
  private static final Path TABLE =
      PreloadedServer.ROOT.resolve("libraries/service-hosts/src/main/c/calls.c");
  private static final String CHOSEN = System.getProperty("cases", "");

  /**
   * The loader writes the end of a line separately, so the bindings of threads can share a line.
   */
  private static final Pattern BINDING =
      Pattern.compile("binding file \\S+/cases(?:\\.so)? .*?symbol `(\\w+)'");

  /**
   * Without namespaces a server has no loopback and no POSIX queues, and sees real ids in System
   * V's objects. A piped server also has other variables, which move the addresses of their texts.
   */
  private static final String NEED_NAMESPACES =
      ".*_on_loopback|connection_to_its_own_port|question_to_a_name_server|posix_queue.*"
          + "|system_v_memory|addresses";

  /** These cases look for shared libraries, or for functions that the library replaces. */
  private static final String NEED_DYNAMIC_LINKING =
      "generators_of_.*|keys_of_a_child_.*|plugin_.*|statistics_of_jemalloc|spinlock_whose_.*";

  /** Cases on plain Linux mostly sleep. */
  private static final int BENCHES = 4;

  @TempDir private static Path folder;

  private static final BlockingQueue<CaseBench> benches = new LinkedBlockingQueue<>();
  private static final ExecutorService threads = Executors.newFixedThreadPool(BENCHES);
  private static List<String> names = List.of();

  private interface Job<T> {
    T run(CaseBench bench) throws IOException;
  }

  @BeforeAll
  static void compile() throws IOException {
    PreloadedServer.assumeNewestRevision();
    Path program = folder.resolve("cases");
    String cc =
        "cc -D_GNU_SOURCE -U_FORTIFY_SOURCE -Wall -Wextra -Werror -pthread -Wl,-z,lazy -o "
            + program;
    String generators = "-l:libcrypto.so.3 -l:libgnutls.so.30 -l:libstdc++.so.6";
    var _ = PreloadedServer.shell("%s %s/*.c -lm".formatted(cc, SOURCES));
    var _ =
        PreloadedServer.shell(
            "%s.so -shared -fPIC %s/plugin/*.c %s".formatted(cc, SOURCES, generators));
    names = PreloadedServer.shell(program.toString()).lines().toList();
    for (int i = 0; i < BENCHES; i++) {
      benches.add(new CaseBench(program));
    }
  }

  @AfterAll
  static void stop() {
    threads.close();
    benches.forEach(CaseBench::close);
  }

  private static <T> Future<T> submit(Job<T> job) {
    return threads.submit(() -> {
      CaseBench bench = benches.take();
      try {
        return job.run(bench);
      } finally {
        benches.add(bench);
      }
    });
  }

  @TestFactory
  List<DynamicTest> aCaseSeesWhatItSeesOnLinuxAndTheSameOnEveryHost() throws IOException {
    Differences intended = new Differences(SOURCES.resolve("differences.txt"));
    assertThat(names).containsAll(intended.cases());
    List<DynamicTest> tests = new ArrayList<>();
    for (String name : chosen()) {
      Future<List<String>> faults = submit(bench -> faults(bench, name, intended));
      tests.add(DynamicTest.dynamicTest(name, () -> demandNone(name, faults.get())));
    }
    return tests;
  }

  @TestFactory
  @Tag("long")
  List<DynamicTest> aCaseSeesTheSameWithoutNamespaces() {
    return forEach(
        chosen().stream().filter(each -> !each.matches(NEED_NAMESPACES)),
        "With (-) and without (+) namespaces, the lines differ:",
        name ->
            bench ->
                Differences.between(
                    withoutRealIds(name, bench.underLibrary(name, 0).lines()),
                    withoutRealIds(name, bench.translated(name))));
  }

  @TestFactory
  List<DynamicTest> underTheSecondRevisionACaseSeesWhatItSawInItsRelease() throws IOException {
    return asReleased(Revision.SECOND);
  }

  @TestFactory
  @Tag("long")
  List<DynamicTest> underTheThirdRevisionACaseSeesWhatItSawInItsRelease() throws IOException {
    return asReleased(Revision.THIRD);
  }

  @TestFactory
  @Tag("long")
  List<DynamicTest> underTheFifthRevisionACaseSeesWhatItSawInItsRelease() throws IOException {
    return asReleased(5);
  }

  private List<DynamicTest> asReleased(int revision) throws IOException {
    ReleasedCases released = new ReleasedCases(SOURCES.resolve("revision" + revision + ".txt"));
    assertThat(names).containsAll(released.names());
    return forEach(
        chosen().stream().filter(released.names()::contains),
        "The release (-) and this library (+) differ:",
        name ->
            bench ->
                released.differences(
                    name, bench.underLibrary(folder.resolve("cases"), name, 0, revision)));
  }

  @TestFactory
  @Tag("long")
  List<DynamicTest> aStaticCaseSeesWhatTheDynamicOneSeesAndTheSameOnEveryHost() throws IOException {
    Path build = Files.createDirectory(folder.resolve("static")).resolve("cases");
    var _ =
        PreloadedServer.shell(
            "cc -D_GNU_SOURCE -U_FORTIFY_SOURCE -static -pthread -o %s %s/*.c -lm"
                .formatted(build, SOURCES));
    return forEach(
        chosen().stream().filter(each -> !each.matches(NEED_DYNAMIC_LINKING)),
        "The dynamic case or the other host (-) and the static case (+) differ:",
        name ->
            bench -> {
              Run first = bench.underLibrary(build, name, 0, Revision.NEWEST);
              Run second = bench.underLibrary(build, name, 1, Revision.NEWEST);
              return Stream.of(
                      Differences.between(bench.underLibrary(name, 0).results(), first.results()),
                      Differences.between(second.lines(), first.lines()),
                      Differences.between(second.reports(), first.reports()))
                  .flatMap(List::stream)
                  .toList();
            });
  }

  /** A test for each case, which fails if the case's job finds differences. */
  private static List<DynamicTest> forEach(
      Stream<String> cases, String title, Function<String, Job<List<String>>> jobs) {
    List<DynamicTest> tests = new ArrayList<>();
    for (String name : cases.toList()) {
      Future<List<String>> found = submit(jobs.apply(name));
      tests.add(DynamicTest.dynamicTest(name, () -> demandNone(name, titled(title, found.get()))));
    }
    return tests;
  }

  private static List<String> chosen() {
    return names.stream().filter(each -> CHOSEN.isEmpty() || each.matches(CHOSEN)).toList();
  }

  private static List<String> faults(CaseBench bench, String name, Differences intended)
      throws IOException {
    Run plain = bench.onLinux(name, List.of());
    if (plain.lines().isEmpty()
        || plain.lines().stream().anyMatch(each -> each.contains("FAILED"))) {
      return titled(
          "The case is wrong on Linux:",
          plain.lines().isEmpty() ? List.of("no output") : plain.lines());
    }
    Run first = bench.underLibrary(name, 0);
    if (!CHOSEN.isEmpty()) {
      System.out.println(String.join("\n", titled(name + " on Linux:", plain.lines())));
      System.out.println(String.join("\n", titled(name + " under the library:", first.lines())));
    }
    List<String> faults =
        titled(
            "Linux (-) and the library (+) differ:",
            intended.unexpected(name, plain.results(), first.results()));
    if (first.reports().isEmpty()) {
      return faults;
    }
    Run second = bench.underLibrary(name, 1);
    faults.addAll(
        titled("Two hosts print other lines:", Differences.between(first.lines(), second.lines())));
    if (first.lines().equals(second.lines())) {
      faults.addAll(
          titled(
              "Two hosts send other reports:",
              Differences.between(first.reports(), second.reports())));
    }
    return faults;
  }

  private static List<String> titled(String title, List<String> lines) {
    List<String> all = new ArrayList<>(lines.stream().limit(60).toList());
    if (!all.isEmpty()) {
      all.addFirst(title);
    }
    return all;
  }

  private static void demandNone(String name, List<String> faults) {
    if (!faults.isEmpty()) {
      throw new AssertionError(
          "./test --only PreloadedCasesTest -Dcases=%s%n%s"
              .formatted(name, String.join("\n", faults)));
    }
  }

  /** strace sees the system calls. The loader binds a function when a case first calls it. */
  @Test
  @Live(programs = {"strace", "nm"})
  void someCaseMakesEachCallThatTheLibraryAnswers() throws Exception {
    assumeTrue(CHOSEN.isEmpty(), "only some cases are chosen");
    Set<String> made = new TreeSet<>();
    for (Future<List<String>> each :
        names.stream().map(name -> submit(bench -> callsOf(bench, name))).toList()) {
      made.addAll(each.get());
    }
    List<String> answered =
        matches("(?m)^\\s*(?:HANDLE|REFUSE)\\((\\w+),", Files.readString(TABLE));
    List<String> exported =
        matches(
            "(?m) [TWi] (\\w+)",
            PreloadedServer.shell("nm -D --defined-only " + PreloadedServer.library()));

    assertThat(answered).contains("futex", "io_uring_setup");
    assertThat(exported).contains("clock_gettime");
    assertThat(Stream.concat(answered.stream(), exported.stream().map(each -> each + "()")))
        .filteredOn(each -> !made.contains(each))
        .as("calls without a case")
        .isEmpty();
  }

  /**
   * The names of functions end with "()". Of the system calls, those before the case are left out.
   */
  private static List<String> callsOf(CaseBench bench, String name) throws IOException {
    Path trace = Files.createTempFile(folder, name, ".trace");
    var _ = bench.onLinux(name, List.of("strace", "-fqq", "--raw=all", "-o" + trace));
    String calls = Files.readString(trace, ISO_8859_1);
    List<String> made =
        new ArrayList<>(matches("(?m)^\\d+ +(\\w+)\\(", calls.substring(calls.indexOf(" chdir("))));
    for (String line : bench.onLinux(name, List.of("env", "LD_DEBUG=bindings")).lines()) {
      Matcher binding = BINDING.matcher(line);
      while (binding.find()) {
        made.add(binding.group(1) + "()");
      }
    }
    return made;
  }

  /** Without namespaces, the id of a System V object depends on what the machine has run before. */
  private static List<String> withoutRealIds(String name, List<String> lines) {
    return lines.stream()
        .filter(each -> !name.startsWith("system_v") || !each.startsWith("# its result"))
        .toList();
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }
}
