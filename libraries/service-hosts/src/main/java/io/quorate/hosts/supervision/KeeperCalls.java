package io.quorate.hosts.supervision;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.site.Backoff;
import io.quorate.hosts.site.Site;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Serializes the calls to the keeper of one host, and backs off after a failed call. */
final class KeeperCalls {

  final Backoff backoff;
  private final Site site;
  private final Host host;
  private final Runnable wake;

  /** The keeper's answers, which wait for {@link #runAnswers}. */
  private final ArrayDeque<Runnable> answers = new ArrayDeque<>();

  private boolean isBusy;
  private String lastFailure = "";

  /** {@code wake} is called when the keeper has answered. */
  KeeperCalls(Site site, Host host, Runnable wake) {
    this.site = site;
    this.host = host;
    this.wake = wake;
    this.backoff = new Backoff(site, Backoff.PAUSE_MAX_NS);
  }

  /** True from a call until its answer has been handled. */
  boolean isBusy() {
    return isBusy;
  }

  void runAnswers() {
    for (Runnable answer = answers.poll(); answer != null; answer = answers.poll()) {
      answer.run();
    }
  }

  /** The callback for a call that is being made. */
  <T> Consumer<T> answer(Consumer<T> handler) {
    isBusy = true;
    return answerBeside(result -> {
      isBusy = false;
      handler.accept(result);
    });
  }

  /** The callback for a call that runs beside the others. */
  <T> Consumer<T> answerBeside(Consumer<T> handler) {
    return result -> {
      answers.add(() -> handler.accept(result));
      wake.run();
    };
  }

  void look(Consumer<Look> handler) {
    site.setup.keeper().look(host, answer(handler));
  }

  /** Backs off, and says that the host cannot be {@code done}. */
  void fail(String done, String failure) {
    backoff.extend();
    report(done, failure);
  }

  /** Says that the host cannot be {@code done}, unless this failure was the last one too. */
  void report(String done, String failure) {
    if (!failure.equals(lastFailure)) {
      lastFailure = failure;
      String text = host.name() + " cannot be " + done + ": " + failure;
      site.note(HostEvent.Kind.NEEDS_HELP, host.name(), text);
    }
  }

  /** The next failure is reported even if it is the same as the last. */
  void forgetFailure() {
    lastFailure = "";
  }
}
