package io.quorate.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The command's verbs. Only the requested one is built in full: see {@link CommandTree}. */
enum Verb {
  DEMO("Run the bundled fabric under faults, and check what its clients saw."),
  RUN("Run a fabric in the simulator, and check what its clients saw."),
  REPLAY("Replay a recorded run, bit for bit."),
  SHRINK("Minimize a failed run."),
  TRACE("Draw the timeline of a run: a line for each event, a column for each node."),
  EXPLAIN("Tell why a run failed: the steps that led to it, and the rule that broke."),
  VIEW("Open a run as a page in the browser: overview, topology, messages, history."),
  CHECK("Check whether histories are linearizable."),
  FLOWS("Print the flow entries and groups that a fabric's switches have at boot."),
  PIPELINE("List or draw the apps of a switch's pipeline and the gotos between them."),
  PING("Test reachability in a plain network, and show what a change would break."),
  PATH("Follow one packet through the tables and switches of a plain network."),
  COMPARE("Compare the flow counters and slot values of two runs of one scenario."),
  COLLECT("Receive sFlow, NetFlow and IPFIX, and print flow rates with error bounds."),
  TRUNK("Connect the UDP endpoints of several machines over TCP, or measure such a trunk."),
  NODE("Show, back up, restore or recover the groups of a node."),
  STORE("Run a member of a key-value store that etcd's clients can use."),
  CONTROL("Run a network controller for Open vSwitch, with OpenStack Neutron's API."),
  SOAK("Run fabrics with many seeds, each with its own faults, until one fails."),
  MERGE("Merge the reports of campaigns that ran different seeds."),
  EXPLORE("Try every order of events of a small group of replicas."),
  LIVE("Build, run, break and remove a fabric on real Open vSwitch."),
  DOCTOR("Check that this machine can run live fabrics, and suggest fixes."),
  ATTACH("Attach to a running Mininet, order its packets, and clean up afterwards."),
  PACKAGE("Build an archive and a Debian package, to install the program elsewhere.");

  private final String header;

  Verb(String header) {
    this.header = header;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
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
          case MERGE -> new CommandLine(new MergeVerb(console));
          case EXPLORE -> new CommandLine(new ExploreVerb(console));
          case LIVE -> LiveVerb.commandLine(console);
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
