package io.quorate.fabric.plan;

import io.quorate.fabric.apps.SwitchApps;

/** Adds admission, ordering and forwarding to a catalogue of apps. */
public final class PaxosApps {

  private PaxosApps() {}

  public static SwitchApps addTo(SwitchApps catalogue) {
    return catalogue
        .withFallback(new AdmissionApp())
        .withFallback(new OrderingApp())
        .withFallback(new ForwardingApp());
  }
}
