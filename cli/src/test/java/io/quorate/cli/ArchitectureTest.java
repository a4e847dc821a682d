package io.quorate.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.quorate.cli.MainClasses.OURS;
import static io.quorate.cli.MainClasses.named;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaPackage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which package may know which. */
@Tag("slow")
final class ArchitectureTest {

  private static final String CORE = "io.quorate.paxos..";
  private static final String CHECK = "io.quorate.check..";
  private static final String FABRIC = "io.quorate.fabric..";
  private static final String HOSTS = "io.quorate.hosts..";
  private static final String SIM = "io.quorate.sim..";
  private static final String OPENFLOW = "io.quorate.openflow..";
  private static final String NODE = "io.quorate.node..";
  private static final String OVS = "io.quorate.ovs..";
  private static final String CLI = "io.quorate.cli..";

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
        .resideInAnyPackage(packages("paxos.", others))
        .orShould()
        .dependOnClassesThat(named("io.quorate.paxos.Replica"))
        .check(OURS);
  }

  @ParameterizedTest
  @CsvSource({
    "step, step",
    "driver, step",
    "log, driver step",
    "site, log driver step",
    "votes, site log driver step",
    "states, site log driver step",
    "audit, votes site log driver step",
    "feed, audit states votes site log driver step",
    "packetfeed, feed audit states votes site log driver step",
    "stepfeed, feed audit states votes site log driver step",
    "supervision, stepfeed feed audit states votes site log driver step"
  })
  void aLayerOfTheHostsKnowsOnlyThoseBelowIt(String name, String below) {
    String hosts = "io.quorate.hosts.";
    String[] allowed =
        Stream.of((name + " stream process qualify " + below).split(" "))
            .map(hosts::concat)
            .toArray(String[]::new);
    noClasses()
        .that()
        .resideInAPackage(hosts + name)
        .should()
        .dependOnClassesThat(resideInAPackage(hosts + ".").and(not(resideInAnyPackage(allowed))))
        .check(OURS);
  }

  @Test
  void onlyTheCoreUsesItsInternalPackages() {
    String[] internal = packages("paxos.", "state consensus membership catchup restart replica");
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

  private static String[] packages(String prefix, String names) {
    return Stream.of(names.split(" ")).map(("io.quorate." + prefix)::concat).toArray(String[]::new);
  }

  @Test
  void theCheckersKnowNothingOfPaxosOrFabrics() {
    noClasses()
        .that()
        .resideInAPackage(CHECK)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(CORE, FABRIC, HOSTS, SIM, NODE, OVS, OPENFLOW, CLI)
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
            "io.quorate.openflow",
            "io.quorate.openflow.ovsdb")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io.quorate.base.file.(Entry|Fields|ProgramLine|YamlFile)")
        .check(OURS);
  }

  @Test
  void theFabricKnowsNeitherTheBridgeNorTheCommandLine() {
    noClasses()
        .that()
        .resideInAnyPackage(FABRIC, HOSTS, SIM)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(OVS, OPENFLOW, CLI, "picocli..")
        .check(OURS);
  }

  /** These parts share a module with the code that uses them, and must not know that code. */
  @ParameterizedTest
  @CsvSource({
    "fabric.app fabric.auth fabric.breach fabric.client fabric.fastpath fabric.observe fabric.operate fabric.script fabric.server fabric.switchcontrol fabric.switchprogram fabric.tally fabric.time fabric.trace spi, fabric.cause fabric.measure fabric.report fabric.scenario fabric.traffic fabric.verdict fabric.view",
    "trunk.log trunk.pem trunk.socket, trunk trunk.config trunk.loop trunk.tls trunk.udp trunk.wire",
    "store.http, store store.access store.keys store.machine store.rpc store.service",
    "cli.plot, cli cli.sweep fabric",
    "cli.sweep, cli",
    "simulations.store, simulations.control control",
  })
  void aPartKnowsNothingOfItsUsers(String parts, String users) {
    noClasses()
        .that()
        .resideInAnyPackage(packages("", parts))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(packages("", users))
        .check(OURS);
  }

  @Test
  void onlyTheAdaptersKnowTheOptionalClientsOfStores() {
    noClasses()
        .that()
        .resideOutsideOfPackages(packages("control.", "redis zookeeper"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("redis.clients..", "org.apache.zookeeper..")
        .check(OURS);
  }

  /** What a driver wired by hand, the other driver would not run. */
  @Test
  void noDriverCallsIntoTheFastPathOrTheSwitchPrograms() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.quorate.fabric.switchcontrol",
            "io.quorate.fabric.switchprogram",
            "io.quorate.fabric.fastpath")
        .should()
        .accessTargetWhere(
            targetOwner(
                named(
                    "io.quorate.fabric.fastpath.FastPath",
                    "io.quorate.fabric.switchprogram.SwitchPrograms")))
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
            "io.quorate.sim..",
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
            "io.quorate.base.random..",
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
            "io.quorate.sim..",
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
  void theLogicOfTheStoreKnowsNeitherSocketsNorFilesNorItsServer() {
    noClasses()
        .that()
        .resideInAnyPackage(MainClasses.STORE_LOGIC)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.netty..",
            "java.net..",
            "java.nio.channels..",
            "java.nio.file..",
            "io.quorate.store",
            "io.quorate.store.http",
            "io.quorate.store.rpc",
            "io.quorate.store.service",
            "io.quorate.store.transfer")
        .check(OURS);
  }

  @Test
  void theFabricOpensNoSockets() {
    noClasses()
        .that()
        .resideInAnyPackage(FABRIC, HOSTS, SIM)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.net..", "java.nio.channels..")
                .and(
                    DescribedPredicate.not(
                        named(
                            "java.nio.channels.FileChannel",
                            "java.nio.channels.FileChannel$MapMode",
                            "java.net.InetSocketAddress",
                            "java.net.InetAddress",
                            "java.net.Inet4Address",
                            "java.net.URL",
                            "java.net.URI",
                            "java.net.URISyntaxException",
                            "java.net.MalformedURLException",
                            "java.net.URLClassLoader"))))
        .check(OURS);
  }

  @Test
  void everyPackageSaysWhatItIsFor() {
    Stream<JavaPackage> packages =
        OURS.getDefaultPackage().getSubpackagesInTree().stream()
            .filter(each -> each.getName().startsWith("io.quorate."))
            .filter(each -> !each.getClasses().isEmpty());
    assertThat(packages)
        .isNotEmpty()
        .allSatisfy(each ->
            assertThat(each.isAnnotatedWith("org.jspecify.annotations.NullMarked"))
                .as("package-info.java with @NullMarked in " + each.getName())
                .isTrue());
  }
}
