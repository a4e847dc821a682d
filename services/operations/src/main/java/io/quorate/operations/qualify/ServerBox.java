package io.quorate.operations.qualify;

import io.quorate.base.unit.TimeUnits;
import io.quorate.hosts.process.AppArmor;
import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.process.StartOptions;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.Wait;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A copy's box, with the limits that hold for plain servers and those under the library. */
record ServerBox(RealLab lab, Box box, int address) implements AutoCloseable {

  private static final int LOOK_MS = 10;

  /** Servers bind their port before they have loaded their data, so they must also be idle. */
  private static final int IDLE_LOOKS = 5;

  private static final int BUSY_LOOKS_MAX = 200;

  /** Returns when a plain server listens on the service's port. */
  void awaitPort() {
    boolean isTcp = lab.subject.isTcp();
    String wanted = isTcp ? "tcp" : "udp";
    // The tables write an address as a number of this machine, which may be of either byte order.
    Pattern socket =
        Pattern.compile(
            String.format(
                Locale.ROOT,
                " *\\d+: (0{8}|0{32}|\\w*(%08X|%08X)):%04X 0+:0000 .*",
                address,
                Integer.reverseBytes(address),
                lab.subject.port()));
    // A server may open its sockets for UDP and TCP at different times.
    long patienceEndNs = lab.nowNs() + lab.startLimitNs() / 2;
    awaitStart(() -> {
      Wait.sleep(LOOK_MS);
      if (lab.nowNs() > patienceEndNs
          && has(socket, isTcp ? "udp" : "tcp")
          && !has(socket, wanted)) {
        throw new LabFailure(
            LabFailure.Kind.NO_START,
            isTcp
                ? "the server listens only on UDP; leave out --tcp"
                : "the server listens only on TCP; add --tcp");
      }
      return has(socket, wanted);
    });
    for (int idle = 0, looks = 0; idle < IDLE_LOOKS && looks < BUSY_LOOKS_MAX; looks++) {
      Wait.sleep(LOOK_MS);
      idle = box.isIdle() ? idle + 1 : 0;
    }
    requireAlive(LabFailure.Kind.NO_START);
  }

  private boolean has(Pattern socket, String protocol) {
    return Stream.of(protocol, protocol + "6")
        .flatMap(box::table)
        .anyMatch(socket.asMatchPredicate());
  }

  /** Returns when the server listens, which {@code listens} is asked without a pause. */
  void awaitStart(BooleanSupplier listens) {
    awaitStart(listens, "");
  }

  /** {@code advice} ends the message about a server that ends during its start. */
  void awaitStart(BooleanSupplier listens, String advice) {
    long limitNs = lab.startLimitNs();
    long beginNs = lab.nowNs();
    while (!listens.getAsBoolean()) {
      requireAlive(LabFailure.Kind.NO_START, advice);
      if (lab.nowNs() - beginNs > limitNs) {
        throw new LabFailure(
            LabFailure.Kind.NO_START,
            "the server did not listen on $HOST_ADDRESS and $SERVICE_PORT within %s (%s raises that limit): %s"
                .formatted(TimeUnits.format(limitNs), StartOptions.TIMEOUT_OPTION, words()));
      }
    }
  }

  /** Throws if the server has ended, or the lab's time is over. */
  void requireAlive(LabFailure.Kind otherwise) {
    requireAlive(otherwise, "");
  }

  private void requireAlive(LabFailure.Kind otherwise, String advice) {
    Integer code = box.exitCode();
    if (code != null) {
      if (words().startsWith(LibraryLines.FAILED_SET_UP)) {
        throw new OperationFailure(words());
      }
      throw new LabFailure(
          otherwise,
          "the server %s: %s"
              .formatted(
                  code == 0 ? "ended, or left the foreground" : "exited with " + code,
                  words() + advice));
    }
    lab.requireTime();
  }

  /**
   * Returns text that helps to explain a server's failure: the last message of the C library that
   * Quorate preloads into the server, and the server's own last line if that line came later.
   */
  String words() {
    return lastLines() + AppArmor.ofThisMachine().explain(lab.subject.server());
  }

  private String lastLines() {
    List<String> said = box.libraryLines();
    String last = box.lastWords();
    if (said.isEmpty()) {
      return last;
    }
    return last.startsWith(LibraryLines.PREFIX)
        ? said.getLast()
        : said.getLast() + "; then: " + last;
  }

  @Override
  public void close() {
    lab.end(box);
  }
}
