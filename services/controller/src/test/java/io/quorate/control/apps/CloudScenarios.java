package io.quorate.control.apps;

/** Tests on three switches. {@code RealBridgeTest} runs them again beside Open vSwitch. */
abstract class CloudScenarios {

  /** The tag of those that Open vSwitch cannot follow, since they set the time. */
  static final String NEEDS_CLOCK = "clock";

  final Cloud cloud = new Cloud("s1", "s2", "s3");
}
