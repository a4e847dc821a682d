package io.quorate.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The command's verbs. Only the requested one is built in full: see {@link CommandTree}. */
enum Verb {
  DEMO("Runs the shipped fabric through a storm, and checks what its clients saw."),
  RUN("Runs a fabric in the simulator, and judges what its clients saw."),
  REPLAY("Runs a recorded run again, bit for bit."),
  SHRINK("Finds the least that a failed run needs to fail."),
  TRACE("Draws the timeline of a run: a line for each event, a column for each node."),
  CHECK("Judges whether histories are linearizable."),
  FLOWS("Prints the flow entries and groups of a fabric's switches, as they are at boot."),
  PIPELINE("Lists or draws the apps of a switch's tables, and the ways between them."),
  PING("Shows which hosts of a plain network reach which, and what a change would break."),
  PATH("Follows one packet through the tables and switches of a plain network."),
  COMPARE("Compares what flow entries counted and slots hold in two runs of one scenario."),
  COLLECT("Receives sFlow, NetFlow and IPFIX; prints the rates of flows and their error."),
  TRUNK("Joins the UDP endpoints of several machines over TCP, or measures such a trunk."),
  SOAK("Runs many seeds of fabrics, each with faults of its own, until one fails."),
  LIVE("Builds a fabric on real Open vSwitch, runs it, breaks it, takes it away."),
  DOCTOR("Says what this machine lacks for live fabrics, or has wrong, and how to mend it."),
  ATTACH("Orders packets beside a running Mininet, and leaves nothing behind."),
  PACKAGE("Packs the program as an archive and a Debian package, to install it elsewhere.");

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
          case CHECK -> new CommandLine(CheckVerb.command(console));
          case FLOWS -> new CommandLine(new FlowsVerb(console));
          case PIPELINE -> new CommandLine(new PipelineVerb(console));
          case PING -> new CommandLine(new PingVerb(console));
          case PATH -> new CommandLine(new PathVerb(console));
          case COMPARE -> new CommandLine(new CompareVerb(console));
          case COLLECT -> new CommandLine(new CollectVerb(console));
          case TRUNK -> TrunkVerb.commandLine(console);
          case SOAK -> new CommandLine(new SoakVerb(console));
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
