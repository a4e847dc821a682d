package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.store.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The unmodified {@code openstack} command. It is loaded once, which takes seconds. A child runs
 * each command, because the client would keep the first one's user.
 */
final class OpenstackShell implements AutoCloseable {

  private static final String SHELL =
      """
      import os, sys
      import openstack, openstackclient.common.clientmanager
      from openstackclient.shell import OpenStackShell
      for line in sys.stdin:
          if os.fork() == 0:
              os._exit(OpenStackShell().run(line.split()) or 0)
          print("error" if os.wait()[1] else "done", "\\f", sep="\\n", flush=True)
      """;

  private final Process process;

  /** Skips the test if the command is missing. */
  OpenstackShell(Path home) throws IOException {
    ServerProcess.require("/usr/bin/openstack", "python3-openstackclient");
    ProcessBuilder builder = new ProcessBuilder("/usr/bin/python3", "-u", "-c", SHELL);
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    process = builder.directory(home.toFile()).redirectErrorStream(true).start();
  }

  /** What a command prints, which must succeed. */
  String run(String options, String command) throws IOException {
    return run(options, command, "done");
  }

  private String run(String options, String command, String outcome) throws IOException {
    process.outputWriter(UTF_8).append(options + " " + command + "\n").flush();
    StringBuilder printed = new StringBuilder();
    String line;
    while ((line = process.inputReader(UTF_8).readLine()) != null && !line.equals("\f")) {
      printed.append(line).append('\n');
    }
    String text = printed.toString().strip();
    assertThat(text).as(command).endsWith(outcome);
    return text.substring(0, text.length() - outcome.length()).strip();
  }

  /** After an arrow stands what a line must print. Those with "error" must fail, and no others. */
  void expect(String options, String session) throws IOException {
    for (String line : session.lines().toList()) {
      String outcome = line.contains("=> error") ? "error" : "done";
      assertThat(run(options, line.replaceFirst(" => .*", ""), outcome))
          .as(line)
          .contains(line.replaceFirst(".*?( => (error )?|$)", ""));
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
