package io.quorate.fabric.planted;

import static io.quorate.fabric.planted.PlantedBug.named;

import java.util.List;

/** Bugs of a switch and its programs: frames, and the way in. */
final class SwitchBugs {

  static final List<PlantedBug> ALL =
      List.of(
          named("damaged-frame-believed", "A message whose checksum is wrong is read all the same.")
              .in(
                  "paxos/wire/FrameCheck",
                  "if (Checksum.of(type.code(), bytes, at) != i32(bytes, at + Layout.CRC)) {",
                  "if (false) {"),
          named(
                  "redirect-undone",
                  "A member points its switch to whom it trusts, and a later leader does not insist.")
              .in("fabric/switchcontrol/FlowUpdate", "if (claim.node() != self &&", "if (false &&")
              .in(
                  "fabric/switchcontrol/FlowReconciler",
                  "if (leads(serviceIndex)) { boolean",
                  "if (leads(serviceIndex) && intervalNs == CHECK_MIN_NS) { boolean"),
          named(
                  "copied-packet-stamped-anew",
                  "A packet that the network has doubled on its way in is taken for two.")
              .in(
                  "fabric/switchprogram/Ingress",
                  "if (isCopy(bytes, ip, udp, Ipv4.identification(bytes, ip))) {",
                  "if (false) {"));

  private SwitchBugs() {}
}
