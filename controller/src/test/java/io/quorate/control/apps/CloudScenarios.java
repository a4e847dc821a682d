package io.quorate.control.apps;

/** Tests on three switches. {@code RealBridgeTest} runs them again beside Open vSwitch. */
abstract class CloudScenarios {

  final Cloud cloud = new Cloud("s1", "s2", "s3");
}
