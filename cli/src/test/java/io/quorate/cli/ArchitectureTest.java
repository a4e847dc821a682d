package io.quorate.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which module may know which, and what the deterministic ones may never touch. */
final class ArchitectureTest {

  private static final String CORE = "io.quorate.paxos..";
  private static final String CHECK = "io.quorate.check..";
  private static final String FABRIC = "io.quorate.fabric..";
  private static final String NODE = "io.quorate.node..";
  private static final String OVS = "io.quorate.ovs..";
  private static final String CLI = "io.quorate.cli..";

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));

  /** A line of the diagram: a module, and those that it depends on. */
  private static final Pattern ARROW =
      Pattern.compile(
          "^    ([a-z-]+)(?: +──► ([a-z-]+(?:, [a-z-]+)*))?(?:  |$)", Pattern.MULTILINE);

  private static final Pattern OWN_DEPENDENCY =
      Pattern.compile(
          "<dependency>\\s*<groupId>io.quorate</groupId>\\s*<artifactId>(.*?)</artifactId>(.*?)</dependency>",
          Pattern.DOTALL);

  private static final Pattern PROPERTY = Pattern.compile("@Property\\b(\\([^)]*\\))?(?=\\s)");

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.quorate");

  /**
   * Code that must do the same thing on every machine; campaigns, which run many of it, need not.
   */
  private static final DescribedPredicate<JavaClass> DETERMINISTIC =
      resideInAnyPackage(CORE, FABRIC)
          .and(DescribedPredicate.not(resideInAPackage("io.quorate.fabric.campaign..")))
          .as("classes of the core and the simulator");

  /**
   * The types by which nodes take tasks and give results. A simulation uses them on its own thread.
   */
  private static final DescribedPredicate<JavaClass> CALLBACKS =
      named(
          "java.util.concurrent.Executor",
          "java.util.concurrent.CompletableFuture",
          "java.util.concurrent.CompletionException");

  /** The compiler names the static type in a call, so a subtype of the declaring one counts too. */
  private static final DescribedPredicate<JavaAccess<?>> PARALLEL_STREAMS =
      callsOnAny("java.util.Collection", "parallelStream")
          .or(callsOnAny("java.util.stream.BaseStream", "parallel"));

  private static final DescribedPredicate<JavaAccess<?>> ASYNCHRONOUS_STAGES =
      DescribedPredicate.describe(
          "a stage of a future on another thread",
          access ->
              access.getTargetOwner().getName().equals("java.util.concurrent.CompletableFuture")
                  && access.getName().matches(".*(Async|Timeout|Executor)"));

  private static final DescribedPredicate<JavaAccess<?>> ACCIDENTAL_ORDER =
      calls(
          "java.util.Map.of",
          "java.util.Map.ofEntries",
          "java.util.Map.copyOf",
          "java.util.Set.of",
          "java.util.Set.copyOf",
          "java.util.stream.Collectors.toMap",
          "java.util.stream.Collectors.toSet",
          "java.util.stream.Collectors.toUnmodifiableMap",
          "java.util.stream.Collectors.toUnmodifiableSet",
          "java.util.stream.Collectors.groupingBy",
          "java.util.stream.Collectors.groupingByConcurrent",
          "java.util.stream.Collectors.toConcurrentMap");

  @Test
  void modulesDependOnEachOtherAsTheDiagramSays() throws IOException {
    Map<String, List<String>> arrows = new TreeMap<>();
    for (Matcher line = ARROW.matcher(Files.readString(ROOT.resolve("ARCHITECTURE.md")));
        line.find(); ) {
      String targets = line.group(2);
      arrows.put(line.group(1), targets == null ? List.of() : List.of(targets.split(", ")));
    }

    assertThat(arrows).containsOnlyKeys(modules());
    for (Map.Entry<String, List<String>> module : arrows.entrySet()) {
      List<String> declared =
          OWN_DEPENDENCY
              .matcher(Files.readString(ROOT.resolve(module.getKey()).resolve("pom.xml")))
              .results()
              .filter(each -> !each.group(2).contains("<scope>test</scope>"))
              .filter(each -> !each.group(2).contains("<optional>true</optional>"))
              .map(each -> each.group(1))
              .toList();
      assertThat(module.getValue()).as(module.getKey()).isSubsetOf(declared);
      assertThat(declared).as(module.getKey()).isSubsetOf(below(module.getKey(), arrows).toList());
    }
  }

  private static Stream<String> below(String module, Map<String, List<String>> arrows) {
    return arrows.getOrDefault(module, List.of()).stream()
        .flatMap(next -> Stream.concat(Stream.of(next), below(next, arrows)));
  }

  private static List<String> modules() throws IOException {
    try (Stream<Path> folders = Files.list(ROOT)) {
      return folders
          .filter(each -> Files.isDirectory(each.resolve("src/main/java")))
          .map(each -> each.getFileName().toString())
          .toList();
    }
  }

  /** The module path refuses two jars that share a package. */
  @Test
  void noPackageIsSplitBetweenModules() throws IOException {
    List<Path> packages = new ArrayList<>();
    for (String module : modules()) {
      Path sources = ROOT.resolve(module).resolve("src/main/java");
      try (Stream<Path> files = Files.walk(sources)) {
        files
            .filter(Files::isRegularFile)
            .map(each -> sources.relativize(each).getParent())
            .distinct()
            .forEach(packages::add);
      }
    }
    assertThat(packages).doesNotHaveDuplicates();
  }

  @Test
  void theCoreDependsOnNothingButTheJdkAndAnnotations() {
    classes()
        .that()
        .resideInAPackage(CORE)
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(CORE, "java..", "org.jspecify..")
        .check(OURS);
  }

  @Test
  void theCoreDoesNoInputOrOutputAndStartsNoThreads() {
    noClasses()
        .that()
        .resideInAPackage(CORE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "java.io..",
            "java.net..",
            "java.nio.file..",
            "java.nio.channels..",
            "java.time..",
            "java.util.concurrent..")
        .check(OURS);
  }

  @Test
  void theProtocolDoesNotDependOnItsWireFormat() {
    noClasses()
        .that()
        .resideInAPackage(CORE)
        .and()
        .resideOutsideOfPackage("io.quorate.paxos.wire")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.quorate.paxos.wire")
        .check(OURS);
  }

  /** So consensus can be read without knowing of restarts, catching up or changes of membership. */
  @ParameterizedTest
  @CsvSource({
    "state, consensus membership catchup restart replica",
    "consensus, membership catchup restart replica",
    "membership, catchup restart replica",
    "catchup, membership restart replica",
    "restart, replica"
  })
  void aPackageOfTheCoreKnowsOnlyThoseBelowIt(String name, String others) {
    noClasses()
        .that()
        .resideInAPackage("io.quorate.paxos." + name)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(corePackages(others))
        .orShould()
        .dependOnClassesThat(named("io.quorate.paxos.Replica"))
        .check(OURS);
  }

  @Test
  void onlyTheCoreUsesItsInternalPackages() {
    String[] internal = corePackages("state consensus membership catchup restart replica");
    classes()
        .that()
        .resideInAnyPackage(internal)
        .should()
        .onlyHaveDependentClassesThat(
            resideInAnyPackage(internal).or(resideInAPackage("io.quorate.paxos")))
        .check(OURS);
  }

  @Test
  void theTopPackageOfTheCoreHoldsOnlyOfferedTypes() {
    classes()
        .that()
        .resideInAPackage("io.quorate.paxos")
        .and()
        .areTopLevelClasses()
        .and()
        .doNotHaveSimpleName("package-info")
        .should()
        .bePublic()
        .check(OURS);
  }

  private static String[] corePackages(String names) {
    return Stream.of(names.split(" ")).map("io.quorate.paxos."::concat).toArray(String[]::new);
  }

  @Test
  void theCheckersKnowNothingOfPaxosOrFabrics() {
    noClasses()
        .that()
        .resideInAPackage(CHECK)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(CORE, FABRIC, NODE, OVS, CLI)
        .check(OURS);
  }

  /** These modules come without a YAML parser, which is an optional dependency of base. */
  @Test
  void checkersTelemetryAndOpenFlowReadNoYaml() {
    noClasses()
        .that()
        .resideInAnyPackage(
            CHECK,
            "io.quorate.fabric.collector",
            "io.quorate.fabric.export",
            "io.quorate.ovs.openflow",
            "io.quorate.ovs.ovsdb")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io.quorate.fabric.file.(ConfigFile|Entry|Fields|ProgramLine|YamlFile)")
        .check(OURS);
  }

  @Test
  void theFabricKnowsNeitherTheBridgeNorTheCommandLine() {
    noClasses()
        .that()
        .resideInAPackage(FABRIC)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(OVS, CLI, "picocli..")
        .check(OURS);
  }

  @Test
  void nodesKnowNeitherTheBridgeNorTheCommandLine() {
    noClasses()
        .that()
        .resideInAPackage(NODE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(OVS, CLI, "picocli..")
        .check(OURS);
  }

  @Test
  void theBridgeKnowsNeitherTheSimulatorNorTheCommandLine() {
    noClasses()
        .that()
        .resideInAPackage(OVS)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.quorate.fabric.sim..",
            "io.quorate.fabric.run..",
            "io.quorate.fabric.campaign..",
            CLI,
            "picocli..")
        .check(OURS);
  }

  @Test
  void switchProcessesAndReplaysKnowNeitherWhatLaunchesNorWhatRunsThem() {
    noClasses()
        .that()
        .resideInAnyPackage("io.quorate.ovs.switchprocess..", "io.quorate.ovs.replay..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.quorate.ovs.launch..", "io.quorate.ovs.run..")
        .check(OURS);
  }

  @Test
  void launchingKnowsNothingOfRuns() {
    noClasses()
        .that()
        .resideInAPackage("io.quorate.ovs.launch..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.quorate.ovs.run..")
        .check(OURS);
  }

  @Test
  void flowsProgramsAndTheApplicationKnowNeitherTheSimulatorNorWhatRunsIt() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.quorate.fabric.app..",
            "io.quorate.fabric.random..",
            "io.quorate.fabric.time..",
            "io.quorate.fabric.flow..",
            "io.quorate.fabric.operate..",
            "io.quorate.fabric.packet..",
            "io.quorate.fabric.plan..",
            "io.quorate.fabric.switchcontrol..",
            "io.quorate.fabric.switchprogram..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.quorate.fabric.sim..",
            "io.quorate.fabric.run..",
            "io.quorate.fabric.observe..",
            "io.quorate.fabric.campaign..")
        .check(OURS);
  }

  @Test
  void flowsAndProgramsKnowNoTraces() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.quorate.fabric.flow..",
            "io.quorate.fabric.packet..",
            "io.quorate.fabric.plan..",
            "io.quorate.fabric.switchprogram..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.quorate.fabric.trace..")
        .check(OURS);
  }

  @Test
  void theFabricOpensNoSockets() {
    noClasses()
        .that()
        .resideInAPackage(FABRIC)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.net..", "java.nio.channels..")
                .and(
                    DescribedPredicate.not(
                        named(
                            "java.nio.channels.FileChannel",
                            "java.nio.channels.FileChannel$MapMode",
                            "java.net.URL",
                            "java.net.URI",
                            "java.net.URISyntaxException",
                            "java.net.MalformedURLException",
                            "java.net.URLClassLoader"))))
        .check(OURS);
  }

  @Test
  void deterministicCodeReadsNoClockAndDrawsNoRandomNumbersOfItsOwn() {
    noClasses()
        .that(DETERMINISTIC)
        .should()
        .dependOnClassesThat(
            named(
                "java.util.Random",
                "java.util.SplittableRandom",
                "java.security.SecureRandom",
                "java.util.UUID",
                "java.lang.Thread",
                "java.util.Timer",
                "java.util.Date",
                "java.time.Clock",
                "java.time.Instant",
                "java.time.LocalDateTime",
                "java.time.ZonedDateTime",
                "java.util.concurrent.ThreadLocalRandom"))
        .orShould()
        .dependOnClassesThat(
            resideInAPackage("java.util.concurrent..").and(DescribedPredicate.not(CALLBACKS)))
        .orShould()
        .accessTargetWhere(
            calls(
                "java.lang.System.nanoTime",
                "java.lang.System.currentTimeMillis",
                "java.lang.System.identityHashCode",
                "java.lang.Math.random"))
        .orShould()
        .accessTargetWhere(PARALLEL_STREAMS.or(ASYNCHRONOUS_STAGES))
        .check(OURS);
  }

  @Test
  void deterministicCodeHasNoCollectionsWhoseOrderIsAccidental() {
    noClasses()
        .that(DETERMINISTIC)
        .should()
        .dependOnClassesThat(
            named(
                "java.util.HashMap",
                "java.util.HashSet",
                "java.util.IdentityHashMap",
                "java.util.WeakHashMap"))
        .orShould()
        .accessTargetWhere(ACCIDENTAL_ORDER)
        .check(OURS);
  }

  @Test
  void aNodeReachesClocksThreadsAndRandomnessOnlyThroughItsEnvironment() {
    noClasses()
        .that()
        .resideInAPackage("io.quorate.node")
        .and()
        .haveNameNotMatching(".*[.](Node|SystemEnvironment|TrunkTransport|WorkerPool)")
        .and() // An operator's tools run beside the engine.
        .haveNameNotMatching(".*[.](ControlSocket|DataDirectory|LockedDirectory|Restoration)")
        .should()
        .dependOnClassesThat(
            named(
                "java.lang.Thread",
                "java.util.Random",
                "java.security.SecureRandom",
                "java.util.HashMap",
                "java.util.HashSet",
                "java.nio.file.Files"))
        .orShould()
        .accessTargetWhere(
            calls("java.lang.System.nanoTime", "java.lang.System.currentTimeMillis")
                .or(ACCIDENTAL_ORDER))
        .check(OURS);
  }

  /** Breaks both bans in each way that the compiler writes differently. */
  static final class Offender {

    static Stream<String> ofAList(List<String> list) {
      return list.parallelStream();
    }

    static Stream<String> ofAClass() {
      return new ArrayList<String>().parallelStream();
    }

    static Stream<String> later(Stream<String> stream) {
      return stream.parallel();
    }

    static IntStream ofNumbers(IntStream stream) {
      return stream.parallel();
    }

    static Set<String> unordered(Stream<String> stream) {
      return stream.collect(Collectors.toUnmodifiableSet());
    }

    static Map<String, String> unorderedMap(Stream<String> stream) {
      return stream.collect(Collectors.toUnmodifiableMap(each -> each, each -> each));
    }
  }

  @Test
  void theBansSeeThroughTheTypeThatACallIsMadeOn() {
    JavaClasses offender = new ClassFileImporter().importClasses(Offender.class);

    assertThat(methodsThat(PARALLEL_STREAMS, offender))
        .containsExactlyInAnyOrder("ofAList", "ofAClass", "later", "ofNumbers");
    assertThat(methodsThat(ACCIDENTAL_ORDER, offender))
        .containsExactlyInAnyOrder("unordered", "unorderedMap");
  }

  private static Stream<String> methodsThat(
      DescribedPredicate<JavaAccess<?>> call, JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(call)
        .map(access -> access.getOrigin().getName());
  }

  @Test
  void everyPackageSaysWhatItIsFor() {
    Stream<JavaPackage> packages =
        OURS.getDefaultPackage().getSubpackagesInTree().stream()
            .filter(each -> each.getName().startsWith("io.quorate."))
            .filter(each -> !each.getClasses().isEmpty());
    assertThat(packages)
        .isNotEmpty()
        .allSatisfy(
            each ->
                assertThat(each.isAnnotatedWith("org.jspecify.annotations.NullMarked"))
                    .as("package-info.java with @NullMarked in " + each.getName())
                    .isTrue());
  }

  private static DescribedPredicate<JavaClass> named(String... names) {
    return DescribedPredicate.describe(
        String.join(", ", names),
        type -> Stream.of(names).anyMatch(name -> type.getName().equals(name)));
  }

  private static DescribedPredicate<JavaAccess<?>> callsOnAny(String type, String method) {
    return DescribedPredicate.describe(
        type + "." + method,
        access -> access.getName().equals(method) && access.getTargetOwner().isAssignableTo(type));
  }

  private static DescribedPredicate<JavaAccess<?>> calls(String... methods) {
    return DescribedPredicate.describe(
        String.join(", ", methods),
        access ->
            Stream.of(methods)
                .anyMatch(
                    method ->
                        method.equals(access.getTargetOwner().getName() + "." + access.getName())));
  }

  /** What passed once passes always: new schedules are for campaigns, not for whoever builds. */
  @Test
  void everyPropertyIsSeeded() throws IOException {
    List<String> unseeded = new ArrayList<>();
    for (String module : modules()) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          Matcher properties = PROPERTY.matcher(Files.readString(file));
          while (properties.find()) {
            if (!properties.group().contains("seed = ")) {
              unseeded.add(file.getFileName() + ": " + properties.group());
            }
          }
        }
      }
    }
    assertThat(unseeded).isEmpty();
  }

  @Test
  void everyPackageSaysWhetherItIsOfferedToPrograms() throws IOException {
    for (String module : modules()) {
      if (module.equals("benchmarks")) {
        continue;
      }
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
        assertThat(files.filter(each -> each.endsWith("package-info.java")))
            .isNotEmpty()
            .allSatisfy(
                each ->
                    assertThat(Files.readString(each))
                        .containsAnyOf("<p>Offered to programs", "<p>Internal:"));
      }
    }
  }
}
