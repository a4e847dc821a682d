package io.quorate.operations.agent;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.json.JsonText;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.AgentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;

/**
 * The options that decide what a log means, and what a server makes of the log.
 *
 * @param words those that were given for each option; empty for an option that was left out
 */
record ReplayOptions(Map<String, String> words) {
  /** A machine of a release up to 0.8.0 has none. */
  private static final String FILE = "options1.json";

  static ReplayOptions of(LaunchOptions launch) {
    HostOptions hosts = launch.hosts();
    Map<String, String> words = new TreeMap<>();
    words.put("--server", launch.server() == null ? "" : "--server '" + launch.server() + "'");
    words.put("--request-id", hosts.requestId() == null ? "" : "--request-id " + hosts.requestId());
    words.put("--tcp", hosts.hasStreams() ? "--tcp" : "");
    words.put("--deterministic", hosts.isDeterministic() ? "--deterministic or --tcp" : "");
    words.put("--ignore-seccomp", hosts.start().ignoresSeccomp() ? "--ignore-seccomp" : "");
    words.put("--save", hosts.save() == null ? "" : "--save and --load");
    // The log's size decides which requests count as retries.
    words.put(
        "--host-log",
        hosts.requestId() == null || hosts.logBytes() == HostSetup.LOG_BYTES_DEFAULT
            ? ""
            : "--host-log " + hosts.logBytes());
    return new ReplayOptions(words);
  }

  /** Throws if this machine's servers have run with other options. */
  void requireSameAsStored(AgentFiles files) {
    Map<String, String> stored = files.read(FILE, ReplayOptions.class).orElse(this).words();
    words.forEach((option, now) -> {
      String was = stored.getOrDefault(option, "");
      if (!DataFolder.areSameWords(was, now)) {
        throw new OperationFailure(
            "%s differs from the first start of %s, so the replay could differ; start the machine %s. For another server, begin a new fabric, with a backup as --files"
                .formatted(
                    option,
                    files.runDirectory(),
                    was.isEmpty() ? "without " + option : "with " + was));
      }
    });
  }

  /** Call once the machine's servers are in step, so that a mistyped command is never stored. */
  void store(AgentFiles files) throws IOException {
    if (!Files.exists(files.file(FILE))) {
      AtomicFile.replaceDurably(files.file(FILE), JsonText.write(this));
    }
  }
}
