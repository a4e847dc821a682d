package io.quorate.fabric.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults of members' messages, from the fault file to what the members receive. */
final class MessageFaultsTest {
  private static final long MS = 1_000_000;
  private static final Fabric FABRIC = TestFabrics.shipped("wan-three");

  /** Members 1 and 3 send the numbers 1 to 4 to all others, one every ten ticks. */
  private static final class Counting implements OrderingProtocol {
    private final Map<String, String> heard;
    private @Nullable ProtocolNode node;
    private int ticks;

    Counting(Map<String, String> heard) {
      this.heard = heard;
    }

    @Override
    public void start(ProtocolNode started, List<byte[]> saved) {
      node = started;
    }

    @Override
    public void tick() {
      ProtocolNode self = Objects.requireNonNull(node);
      if (++ticks % 10 == 0 && ticks <= 40 && self.id() != 2) {
        self.send(2, new byte[] {(byte) (ticks / 10)});
        self.send(4 - self.id(), new byte[] {(byte) (ticks / 10)});
      }
    }

    @Override
    public void receive(int from, byte[] frame) {
      heard.merge(from + ">" + Objects.requireNonNull(node).id(), "" + frame[0], String::concat);
    }
  }

  private static FaultSchedule schedule(String settings) {
    String text = "faults: [{at: 15ms, for: 20ms, messages: {" + settings + "}}]";
    return FaultFile.parse(TextFile.of("x.yaml", text.getBytes(UTF_8)), FABRIC);
  }

  /** The way from S1 to S3 leads through the switch S2. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop: all, from: S1, to: S2                  | 14    | 1234  | 1234",
        "drop: all, from: S1, to: S3                  | 1234  | 14    | 14",
        "drop: 1, from: S1, to: [S2, S3], one-way: yes | 134   | 134   | 1234",
        "hold: 1, from: S1, to: S3                    | 1234  | 1324  | 1324",
        "duplicate: all, from: S1, to: S2             | 123234 | 1234 | 1234"
      })
  void onlyTheNamedMessagesAreHarmed(String settings, String at2, String at3, String at1) {
    Map<String, String> heard = new TreeMap<>();
    FaultSchedule schedule = schedule(settings);
    OwnService application = new OwnService(() -> request -> request, _ -> "", null, null);
    Fabric fabric = FABRIC.withCode(new ProtocolCode(() -> new Counting(heard)), null);
    Workload idle = Workload.DEFAULT.listing(List.of());

    Run.execute(
        new Scenario(fabric, idle, schedule, 1, 50 * MS, application),
        Outputs.NONE,
        Progress.NONE,
        Budget.unlimitedTime());

    assertThat(heard).isEqualTo(Map.of("1>2", at2, "1>3", at3, "3>1", at1, "3>2", "1234"));
    String written = FaultFile.write(schedule);
    assertThat(FaultFile.parse(TextFile.of("x.yaml", written.getBytes(UTF_8)), FABRIC))
        .isEqualTo(schedule);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop: all, from: S1, to: WAN0     | is not a member",
        "drop: all, from: S1, to: [S1, S2] | is on both sides",
        "drop: all, from: [], to: S2       | is empty",
        "drop: 0, from: S1, to: S2         | from 1 to",
        "from: S1, to: S2                  | drop: all"
      })
  void aMistakeIsNamed(String settings, String complaint) {
    assertThatThrownBy(() -> schedule(settings))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(complaint);
  }
}
