package io.quorate.cli;

import io.quorate.base.file.Units;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.ovs.launch.Attachment;
import io.quorate.ovs.mininet.AttachListener;
import io.quorate.ovs.run.AttachPlan;
import io.quorate.ovs.run.AttachedRun;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Handles the console output and the signals of {@code quorate attach}. SIGINT and SIGTERM end the
 * run, but the process exits only after the cleanup. The exit code is then 1 after a violation, 4
 * if Knossos contradicts Quorate's checker, and otherwise 128 plus the signal.
 */
final class AttachSession implements AttachListener, AutoCloseable {
  private static final long STATUS_NS = 1_000_000_000L;

  private final Console console;
  private final boolean json;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final ShutdownWork last;
  private volatile boolean interrupted;

  /**
   * The exit code if the run has found a violation or a bug, and otherwise 0. After Ctrl-C or
   * SIGTERM, a nonzero code is used instead of 128 plus the signal.
   */
  private volatile int failure = ExitCode.FINE;

  AttachSession(Console console, boolean json) {
    this.console = console;
    this.json = json;
    this.last = new ShutdownWork(this::interrupt);
  }

  private void interrupt() {
    interrupted = true;
    closed.join();
    if (failure != ExitCode.FINE) {
      Runtime.getRuntime().halt(failure);
    }
  }

  @Override
  public void tell(String text) {
    console.complain(text);
  }

  @Override
  public boolean isCancelled() {
    return interrupted;
  }

  private void say(String text) {
    if (json) {
      console.err().print(text);
    } else {
      console.out().print(text);
    }
  }

  /** Runs the plan, prints the summary and returns the exit code. */
  int run(
      Attachment attachment,
      AttachPlan plan,
      LiveRunDirectory directory,
      AttachRunOptions options) {
    say(new AttachChoices(attachment.attached()).text());
    Report report;
    try (StatusLine line = new StatusLine(console)) {
      report = AttachedRun.execute(attachment, plan, directory, new Progress(attachment, line));
    }
    if (!attachment.isPresent()) {
      console.complain("the switches are gone");
    }
    report = options.withSecondOpinion(report, directory.place());
    failure =
        report.outcome() == RunOutcome.UNKNOWN ? ExitCode.FINE : ExitCode.of(report.outcome());
    return console.print(report.plus(simulations(directory.place())), json);
  }

  /** The commands that take the run's network to the simulator. */
  private List<Line> simulations(Path place) {
    LiveScenario ran = LiveRunDirectory.scenario(place);
    String quorate = ShellText.word(console.command());
    String fabric = ShellText.word(place.resolve(LiveRunDirectory.FABRIC).toString());
    String faults = ShellText.word(place.resolve(LiveRunDirectory.FAULTS).toString());
    String workload =
        ran.workload().equals(Workload.parse("kv"))
            ? ""
            : " --workload " + ShellText.word(ran.workload().toString());
    String run =
        "%s run %s --faults %s --duration %s --seed %s%s"
            .formatted(quorate, fabric, faults, Units.time(ran.durationNs()), ran.seed(), workload);
    String soak = "%s soak %s --seeds 1..1000".formatted(quorate, fabric);
    return List.of(
        Line.of(Label.SIMULATE_IT, run).with("run-command", run),
        Line.of(Label.OTHER_FAULTS, soak).with("soak-command", soak));
  }

  /** Reports a failure that the ending process would otherwise take with it. */
  void failed(RuntimeException failure) {
    if (interrupted) {
      console.complain(
          failure.getMessage()
              + ShellText.asCalled(console, "; quorate attach --clean removes what is left"));
    }
  }

  /** Never returns after an interruption, whose exit code must be kept. */
  @Override
  public void close() {
    closed.complete(null);
    last.pass();
  }

  private final class Progress implements AttachedRun.Observer {
    private final Attachment attachment;
    private final StatusLine line;
    private long askedNs = System.nanoTime();
    private String shown = "";

    Progress(Attachment attachment, StatusLine line) {
      this.attachment = attachment;
      this.line = line;
    }

    /** Scripts wait for the lines that start with "attached" and "Ctrl-C". */
    @Override
    public void ready() {
      Service service = attachment.fabric().service();
      StringBuilder text = new StringBuilder();
      text.append(
          "attached: clients %s; udp %s:%s is run by %s%n"
              .formatted(
                  hosts(Host.Role.CLIENT),
                  Ipv4Address.format(service.ipv4()),
                  service.udpPort(),
                  hosts(Host.Role.SERVICE)));
      if (!attachment.hostsWithOffloadDisabled().isEmpty()) {
        text.append(
            "checksum offload is disabled while attached (ethtool tx off): %s%n"
                .formatted(String.join(", ", attachment.hostsWithOffloadDisabled())));
      }
      text.append("Ctrl-C detaches and cleans up%n".formatted());
      say(text.toString());
    }

    private String hosts(Host.Role role) {
      return attachment.fabric().hosts().stream()
          .filter(each -> each.role() == role)
          .map(Host::name)
          .collect(Collectors.joining(", "));
    }

    @Override
    public void idle() {
      if (System.nanoTime() - askedNs >= STATUS_NS && line.isDue()) {
        show(attachment.status());
        askedNs = System.nanoTime();
      }
    }

    private synchronized void show(String status) {
      if (!status.equals(shown)) {
        line.show(status);
        shown = status;
      }
    }

    @Override
    public synchronized void tell(String text) {
      line.close();
      shown = "";
      console.complain(text);
    }

    @Override
    public boolean isCancelled() {
      return interrupted;
    }
  }
}
