package io.quorate.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.quorate.cli.MainClasses.OURS;
import static io.quorate.cli.MainClasses.named;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What code that must do the same on every machine may never touch. */
@Tag("slow")
final class DeterminismBansTest {

  /**
   * Code that must do the same thing on every machine; campaigns, which run many of it, need not.
   */
  private static final DescribedPredicate<JavaClass> DETERMINISTIC =
      resideInAnyPackage(
              "io.quorate.paxos..",
              "io.quorate.fabric..",
              "io.quorate.hosts..",
              "io.quorate.sim..",
              "io.quorate.base.file",
              "io.quorate.base.index",
              "io.quorate.base.program",
              "io.quorate.base.random")
          .and(DescribedPredicate.not(resideInAPackage("io.quorate.fabric.auth")))
          .and(DescribedPredicate.not(resideInAPackage("io.quorate.fabric.campaign..")))
          .and(DescribedPredicate.not(resideInAPackage("io.quorate.hosts.process")))
          .or(resideInAnyPackage(MainClasses.STORE_LOGIC))
          .or(resideInAnyPackage(MainClasses.CONTROL_LOGIC))
          .or(resideInAPackage("io.quorate.simulations.control.."))
          .as("classes of the core, the simulator, and the logic of store and controller");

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
              "java.util.stream.Collectors.toConcurrentMap")
          .or(
              DescribedPredicate.describe(
                  "the order of one of Agrona's maps",
                  access ->
                      access.getTargetOwner().getName().matches("org[.]agrona[.].*Hash.*")
                          && access
                              .getName()
                              .matches("keySet|values|entrySet|forEach.*|iterator|toString")));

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
        .and() // It must find cycles among objects, and never iterates over its map.
        .doNotHaveFullyQualifiedName("io.quorate.sim.explore.Fingerprint")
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
        .resideInAPackage("io.quorate.node..")
        .and()
        .resideOutsideOfPackages("..node.log", "..node.link", "..node.spi")
        .and()
        .haveNameNotMatching(".*[.](Node|SystemEnvironment|TrunkTransport|WorkerPool)")
        .and() // An operator's tools run beside the engine.
        .haveNameNotMatching(".*[.](OwnerSocket|DataDirectory|LockedDirectory|Restoration)")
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
                .anyMatch(method ->
                    method.equals(access.getTargetOwner().getName() + "." + access.getName())));
  }
}
