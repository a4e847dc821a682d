package io.quorate.fabric.machines;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a machine tells the others, whenever it changes and after each reconnection.
 *
 * @param disk drawn once and stored with the machine's logs
 * @param founding null until the machine takes part
 * @param problems what it has found wrong, one line each
 * @param linksDown the links between switches whose port on this machine is not live
 */
public record MachineReport(
    Setup setup,
    long disk,
    @Nullable Founding founding,
    List<String> problems,
    List<String> linksDown) {
  public MachineReport {
    problems = List.copyOf(problems);
    linksDown = List.copyOf(linksDown);
  }

  /**
   * What must be the same on all machines.
   *
   * @param file a digest of the fabric file's meaning
   * @param options as they are written on the command line
   */
  public record Setup(String version, String file, String options) {}
}
