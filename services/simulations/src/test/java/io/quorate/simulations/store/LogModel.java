package io.quorate.simulations.store;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.store.machine.Requests;
import io.quorate.store.proto.StoreCommand;
import org.jspecify.annotations.Nullable;

/**
 * Clients' calls in the order of the log; the state is a number of commands. A write must be a
 * later command with the same answer, and a read must have the answer of this state or a later one.
 * Commands that no client has an answer to, such as ticks, are passed on the way.
 */
record LogModel(SpecifiedLog log) implements Model<Integer> {

  @Override
  public String name() {
    return "store";
  }

  @Override
  public Integer init() {
    return 0;
  }

  @Override
  public Role role(Call call) {
    return call.outcome() == Outcome.OK ? Role.UPDATE : Role.IGNORED;
  }

  @Override
  public @Nullable Integer step(Integer commands, Call call) {
    String described = String.valueOf(call.input());
    StoreRequest request = StoreRequest.parse(described.substring(described.indexOf(' ') + 1));
    StoreCommand command = request.command();
    boolean isRead =
        command.hasRange() || (command.hasTxn() && Requests.isReadOnly(command.getTxn()));
    String answer = String.valueOf(call.output());
    long revision = AnswerText.revision(answer);
    for (int at = isRead ? commands : commands + 1; at <= log.entries().size(); at++) {
      if (revision > 0 && log.after(at).latest().number() > revision) {
        return null;
      }
      if (isRead ? answer.equals(log.after(at).next(request).answer()) : is(at, command, answer)) {
        return at;
      }
    }
    return null;
  }

  private boolean is(int number, StoreCommand command, String answer) {
    SpecifiedLog.Entry entry = log.entries().get(number - 1);
    return entry.answer().equals(answer) && entry.command().equals(command);
  }
}
