package io.quorate.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The command's verbs. Only the requested one is built in full: see {@link CommandTree}. */
enum Verb {
  SOAK(Job.PROPERTIES, "Run fabrics with many seeds, each with its own faults, until one fails."),
  EXPLORE(Job.PROPERTIES, "Try every order of events of a small group of replicas."),
  MERGE(Job.PROPERTIES, "Merge the reports of campaigns that ran different seeds."),
  CHECK(Job.PROPERTIES, "Check whether histories are linearizable."),
  DEMO(Job.SCHEDULES, "Run the bundled fabric under faults, and check what its clients saw."),
  RUN(Job.SCHEDULES, "Run a fabric in the simulator, and check what its clients saw."),
  REPLAY(Job.SCHEDULES, "Replay a recorded run, bit for bit."),
  SHRINK(Job.SCHEDULES, "Minimize a failed run."),
  ATTACH(Job.SWITCHES, "Attach to a running Mininet, order its packets, and clean up afterwards."),
  LIVE(Job.SWITCHES, "Build, run, break and remove a fabric on real Open vSwitch."),
  QUALIFY(Job.SWITCHES, "Find out whether a server can be replicated, and with which option."),
  PRELOAD(Job.SWITCHES, "Start a server of your own in deterministic mode."),
  DOCTOR(Job.SWITCHES, "Check that this machine can run live fabrics, and suggest fixes."),
  SWEEP(Job.EXPERIMENTS, "Compare switches with hosts over a range of settings, and draw plots."),
  EXPLAIN(Job.RUNS, "Explain why a run failed: the steps that led to it, and the rule that broke."),
  VIEW(Job.RUNS, "Open a run as a page in the browser: overview, topology, messages, history."),
  TRACE(Job.RUNS, "Draw the timeline of a run: a line for each event, a column for each node."),
  COMPARE(Job.RUNS, "Compare the flow counters and slot values of two runs of one scenario."),
  IMPORT(Job.NETWORKS, "Write a fabric file for a topology of Mininet, GraphML or a P4 tutorial."),
  FLOWS(Job.NETWORKS, "Print the flow entries and groups that a fabric's switches have at boot."),
  PIPELINE(
      Job.NETWORKS, "List or draw the apps of a switch's pipeline and the gotos between them."),
  PING(Job.NETWORKS, "Test reachability in a plain network, and show what a change would break."),
  PATH(Job.NETWORKS, "Follow one packet through the tables and switches of a plain network."),
  COLLECT(
      Job.NETWORKS, "Receive sFlow, NetFlow and IPFIX, and print flow rates with error bounds."),
  STORE(Job.SERVICES, "Run a member of a key-value store that etcd's clients can use."),
  CONTROL(Job.SERVICES, "Run a network controller for Open vSwitch, with OpenStack Neutron's API."),
  NODE(Job.SERVICES, "Show, back up, restore or recover the groups of a node."),
  TRUNK(
      Job.SERVICES,
      "Connect the UDP endpoints of several machines over TCP, or measure such a trunk."),
  PACKAGE(
      Job.INSTALLATION, "Build an archive and a Debian package, to install the program elsewhere.");

  /** What a user wants to do. The help lists the verbs under these, the README's three first. */
  enum Job {
    PROPERTIES("Run property-based tests"),
    SCHEDULES("Replay fault schedules"),
    SWITCHES("Attach to Mininet hosts, or build a live fabric"),
    EXPERIMENTS("Run experiments"),
    RUNS("Look into a run"),
    NETWORKS("Look into a network"),
    SERVICES("Run services built on Quorate"),
    INSTALLATION("Install");

    final String heading;

    Job(String heading) {
      this.heading = heading;
    }

    List<Verb> verbs() {
      return Stream.of(Verb.values()).filter(verb -> verb.job == this).toList();
    }
  }

  private final Job job;
  private final String header;

  Verb(Job job, String header) {
    this.job = job;
    this.header = header;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The line that the help has for this verb. */
  String listed() {
    return "  %-9s %s".formatted(word(), header);
  }

  static Optional<Verb> named(String word) {
    return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
  }

  /** The verb with all its options. */
  CommandLine whole(Console console) {
    CommandLine line =
        switch (this) {
          case DEMO -> new CommandLine(new DemoVerb(console));
          case RUN -> new CommandLine(new RunVerb(console));
          case REPLAY -> new CommandLine(new ReplayVerb(console));
          case SHRINK -> new CommandLine(new ShrinkVerb(console));
          case TRACE -> new CommandLine(new TraceVerb(console));
          case EXPLAIN -> new CommandLine(new ExplainVerb(console));
          case VIEW -> new CommandLine(new ViewVerb(console));
          case CHECK -> new CommandLine(CheckVerb.command(console));
          case IMPORT -> new CommandLine(new ImportVerb(console));
          case FLOWS -> new CommandLine(new FlowsVerb(console));
          case PIPELINE -> new CommandLine(new PipelineVerb(console));
          case PING -> new CommandLine(new PingVerb(console));
          case PATH -> new CommandLine(new PathVerb(console));
          case COMPARE -> new CommandLine(new CompareVerb(console));
          case COLLECT -> new CommandLine(new CollectVerb(console));
          case TRUNK -> TrunkVerb.commandLine(console);
          case NODE -> NodeVerb.commandLine(console);
          case STORE -> StoreVerb.commandLine(console);
          case CONTROL -> ControlVerb.commandLine(console);
          case SOAK -> new CommandLine(new SoakVerb(console));
          case SWEEP -> new CommandLine(new SweepVerb(console)).setOverwrittenOptionsAllowed(true);
          case MERGE -> new CommandLine(new MergeVerb(console));
          case EXPLORE -> new CommandLine(new ExploreVerb(console));
          case LIVE -> LiveVerb.commandLine(console);
          case QUALIFY -> new CommandLine(new QualifyVerb(console));
          case PRELOAD -> new CommandLine(new PreloadVerb(console));
          case DOCTOR -> new CommandLine(new DoctorVerb(console));
          case ATTACH -> new CommandLine(new AttachVerb(console));
          case PACKAGE -> new CommandLine(new PackageVerb(console));
        };
    line.getCommandSpec().usageMessage().header(header);
    return line;
  }

  /** Only the name and the one-line description. */
  CommandSpec outline() {
    CommandSpec spec = CommandSpec.create().name(word());
    spec.usageMessage().header(header);
    return spec;
  }
}
