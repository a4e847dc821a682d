package io.quorate.fabric.fault;

import static io.quorate.fabric.fault.FaultEffect.BLOCKS;
import static io.quorate.fabric.fault.FaultEffect.DROPS_CARRIER;
import static io.quorate.fabric.fault.FaultEffect.HARMS_DISK;
import static io.quorate.fabric.fault.FaultEffect.LOSES_MEMORY;
import static io.quorate.fabric.fault.FaultEffect.LOSES_VOTES;
import static io.quorate.fabric.fault.FaultEffect.STOPS_FORWARDING;
import static io.quorate.fabric.fault.FaultEffect.STOPS_REPLICA;
import static io.quorate.fabric.fault.LivePlayer.LINKS;
import static io.quorate.fabric.fault.LivePlayer.NOBODY;
import static io.quorate.fabric.fault.LivePlayer.OPERATOR;
import static io.quorate.fabric.fault.LivePlayer.SERVERS;
import static io.quorate.fabric.fault.LivePlayer.SWITCHES;

import java.util.List;

/**
 * What each kind of fault does, and who plays it on a live fabric. Drivers and verdicts ask this
 * table, and keep no lists of their own. It names every record, so that no new kind can be
 * forgotten.
 */
final class FaultTable {
  record Row(LivePlayer player, List<FaultEffect> effects) {}

  private FaultTable() {}

  static Row row(Fault fault) {
    return switch (fault) {
      case Fault.Crash _ ->
          by(SWITCHES, STOPS_REPLICA, STOPS_FORWARDING, DROPS_CARRIER, LOSES_MEMORY);
      case Fault.Pause _ -> by(SWITCHES, STOPS_REPLICA, STOPS_FORWARDING);
      case Fault.Reboot _, Fault.LogTorn _ -> by(SWITCHES, LOSES_MEMORY);
      case Fault.DiskFull _ -> by(SWITCHES, STOPS_REPLICA, LOSES_MEMORY);
      case Fault.LogLost _ -> by(SWITCHES, STOPS_REPLICA, LOSES_MEMORY, HARMS_DISK);
      case Fault.DiskForeign _ -> by(NOBODY, STOPS_REPLICA, LOSES_MEMORY, HARMS_DISK);
      case Fault.DiskLost _ -> by(SWITCHES, STOPS_REPLICA, LOSES_MEMORY, HARMS_DISK, LOSES_VOTES);
      case Fault.DiskSetBack _ -> by(SWITCHES, LOSES_MEMORY, HARMS_DISK, LOSES_VOTES);
      case Fault.SlowDisk _, Fault.ClockRate _, Fault.ClockJump _, Fault.HandOver _ -> by(SWITCHES);
      case Fault.FlowWipe _, Fault.ControllerCut _, Fault.ControllerDelay _ -> by(SWITCHES);
      case Fault.DataPlaneDown _ -> by(SWITCHES, BLOCKS);
      case Fault.LinkDown _ -> by(LINKS, BLOCKS, DROPS_CARRIER);
      case Fault.Partition _ -> by(LINKS, BLOCKS);
      case Fault.Loss loss -> loss.probability() == 1 ? by(LINKS, BLOCKS) : by(LINKS);
      case Fault.Duplication _, Fault.Reordering _, Fault.Corruption _ -> by(LINKS);
      case Fault.Delay _, Fault.OneWayDelay _, Fault.Frames _ -> by(LINKS);
      case Fault.Messages messages ->
          messages.count() == Fault.Messages.EVERY ? by(NOBODY, BLOCKS) : by(NOBODY);
      case Fault.HostCrash _, Fault.HostPause _, Fault.HostReboot _ -> by(SERVERS, BLOCKS);
      case Fault.Reconfigure _ -> by(OPERATOR);
      case Fault.Servers _, Fault.Disturb _, Fault.Reload _ -> by(NOBODY);
    };
  }

  private static Row by(LivePlayer player, FaultEffect... effects) {
    return new Row(player, List.of(effects));
  }
}
