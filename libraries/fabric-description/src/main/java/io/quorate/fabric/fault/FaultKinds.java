package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The kinds of fault and their keys in fault files. */
public final class FaultKinds {

  /**
   * One kind.
   *
   * @param read parses the key's value
   */
  public record Kind(
      String word, Class<? extends Fault> type, BiFunction<FaultNames, Entry, Fault> read) {}

  /** In the order in which messages name them. Of two words for a type the first is written. */
  public static final List<Kind> ALL =
      List.of(
          ofSwitch("crash", Fault.Crash.class, Fault.Crash::new),
          ofSwitch("pause", Fault.Pause.class, Fault.Pause::new),
          new Kind("link-down", Fault.LinkDown.class, FaultReaders::linkDown),
          new Kind("partition", Fault.Partition.class, FaultReaders::partition),
          new Kind("isolate", Fault.Partition.class, FaultReaders::isolation),
          new Kind("loss", Fault.Loss.class, FaultReaders::loss),
          new Kind("duplication", Fault.Duplication.class, FaultReaders::duplication),
          new Kind("reordering", Fault.Reordering.class, FaultReaders::reordering),
          new Kind("delay", Fault.Delay.class, FaultReaders::delay),
          new Kind("delay", Fault.OneWayDelay.class, FaultReaders::delay),
          new Kind("corruption", Fault.Corruption.class, FaultReaders::corruption),
          ofSwitch("flow-wipe", Fault.FlowWipe.class, Fault.FlowWipe::new),
          new Kind("hand-over", Fault.HandOver.class, FaultReaders::handOver),
          new Kind("reconfigure", Fault.Reconfigure.class, FaultReaders::reconfigure),
          new Kind(ReloadReader.KEY, Fault.Reload.class, FaultReaders::reload),
          ofDisk("disk-full", Fault.DiskFull.class, Fault.DiskFull::new),
          new Kind("slow-disk", Fault.SlowDisk.class, FaultReaders::slowDisk),
          ofDisk("log-torn", Fault.LogTorn.class, Fault.LogTorn::new),
          ofDisk("log-lost", Fault.LogLost.class, Fault.LogLost::new),
          ofDisk("disk-lost", Fault.DiskLost.class, Fault.DiskLost::new),
          ofDisk("disk-set-back", Fault.DiskSetBack.class, Fault.DiskSetBack::new),
          new Kind("data-plane-down", Fault.DataPlaneDown.class, FaultReaders::dataPlaneDown),
          ofSwitch("controller-cut", Fault.ControllerCut.class, Fault.ControllerCut::new),
          new Kind("controller-delay", Fault.ControllerDelay.class, FaultReaders::controllerDelay),
          new Kind("clock-rate", Fault.ClockRate.class, FaultReaders::clockRate),
          new Kind("clock-jump", Fault.ClockJump.class, FaultReaders::clockJump),
          ofMember("reboot", Fault.Reboot.class, Fault.Reboot::new),
          new Kind("frames", Fault.Frames.class, FramesReader::read),
          new Kind("messages", Fault.Messages.class, MessagesReader::read),
          ofDisk("disk-foreign", Fault.DiskForeign.class, Fault.DiskForeign::new),
          new Kind("servers", Fault.Servers.class, ServerHabit::read),
          new Kind("disturb", Fault.Disturb.class, FaultReaders::disturb),
          ofHost("crash", Fault.HostCrash.class, Fault.HostCrash::new),
          ofHost("pause", Fault.HostPause.class, Fault.HostPause::new),
          ofHost("reboot", Fault.HostReboot.class, Fault.HostReboot::new));

  /** The kinds that need no Paxos group. */
  static final List<String> OF_PLAIN_NETWORKS =
      List.of(
          "crash",
          "pause",
          "link-down",
          "partition",
          "isolate",
          "loss",
          "duplication",
          "reordering",
          "delay",
          "corruption",
          "flow-wipe",
          "data-plane-down",
          "controller-cut",
          "controller-delay",
          ReloadReader.KEY);

  private FaultKinds() {}

  private static Kind ofSwitch(
      String word, Class<? extends Fault> type, Function<String, Fault> make) {
    return new Kind(word, type, (names, entry) -> make.apply(names.switchName(entry)));
  }

  private static Kind ofMember(
      String word, Class<? extends Fault> type, Function<String, Fault> make) {
    return new Kind(word, type, (names, entry) -> make.apply(names.memberName(entry)));
  }

  private static Kind ofDisk(
      String word, Class<? extends Fault> type, Function<String, Fault> make) {
    return new Kind(word, type, (names, entry) -> make.apply(names.diskOf(entry)));
  }

  private static Kind ofHost(
      String word, Class<? extends Fault> type, Function<String, Fault> make) {
    return new Kind(word, type, (names, entry) -> make.apply(names.serviceHostName(entry)));
  }

  /** Switches and hosts share some words, so the target decides between their kinds. */
  static Fault read(String word, FaultNames names, Entry entry) {
    List<Kind> kinds = ALL.stream().filter(each -> each.word().equals(word)).toList();
    boolean fitsHosts = Fault.OfHost.class.isAssignableFrom(kinds.getLast().type());
    Kind kind = fitsHosts && names.isHost(entry) ? kinds.getLast() : kinds.getFirst();
    return kind.read().apply(names, entry);
  }

  static String word(Fault fault) {
    return ALL.stream()
        .filter(each -> each.type().isInstance(fault))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("unknown kind of fault: " + fault.getClass()))
        .word();
  }
}
