import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.file.TextFile;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.Summary;
import io.quorate.fabric.tally.Comparison;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A program written for commit 8906a56. The class file beside it was compiled against that commit's
 * jar; change neither.
 */
public final class FirstRelease {

  private static final long MS = 1_000_000;
  private static final Budget BUDGET = Budget.of(Duration.ofMinutes(5));

  /** Takes a fabric file with a switch S2, and the place for a run directory. */
  public static void main(String[] arguments) {
    Fabric fabric = FabricFile.read(Path.of(arguments[0]));
    Path place = Path.of(arguments[1]);
    Workload load = Workload.parse("kv:clients=1,keys=2");
    FaultSchedule written =
        FaultSchedule.inOrder(List.of(new TimedFault(20 * MS, 30 * MS, new Fault.Crash("S2"))));
    FaultSchedule faults =
        FaultFile.parse(new TextFile("f.yaml", FaultFile.write(written)), fabric);

    Scenario scenario = new Scenario(fabric, load, faults, 7, 100 * MS);
    try (RunDirectory directory = RunDirectory.create(place, scenario)) {
      directory.finish(Run.execute(scenario, directory.outputs(), Progress.NONE, BUDGET));
    }
    RunDirectory.Recorded recorded = RunDirectory.read(place);
    RunResult again = Run.execute(recorded.scenario(), Outputs.NONE, status -> {}, BUDGET);
    SoakReport soak =
        Soak.run(
            seed -> Scenario.drawn(fabric, load, seed, 50 * MS),
            SeedRange.parse("1..2"),
            1,
            BUDGET,
            Soak.UNLIMITED,
            status -> {});

    System.out.println("outcome " + again.outcome());
    System.out.println("answered " + (again.count(Figure.ANSWERED) > 0));
    System.out.println("same digest " + recorded.digest().equals(again.digestText()));
    System.out.println("summary " + Summary.text(scenario, again).contains(again.digestText()));
    System.out.println("agrees " + Comparison.of(place, place).agrees());
    System.out.println("seeds " + soak.count(RunResult.Outcome.FINE));
  }
}
