package io.quorate.fabric.server;

import io.quorate.base.text.Printable;
import io.quorate.check.history.Call;
import io.quorate.check.judge.PartialModel;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.fabric.app.OwnService;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import org.jspecify.annotations.Nullable;

/** Adapts a user's {@link ServiceModel} to the checker's {@link Model}. */
public final class RequestModel<S> implements PartialModel<S> {

  private final String name;
  private final ServiceModel<S> specification;

  public RequestModel(ServiceModel<S> specification) {
    this.name = specification.getClass().getSimpleName();
    this.specification =
        specification instanceof LoneCopy ? specification : new CheckedModel<>(specification);
  }

  @Override
  public boolean checksReply(S state, Call call) {
    return specification.next(state, String.valueOf(call.input())).answer() != null;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public S init() {
    return specification.initial();
  }

  @Override
  public @Nullable S step(S state, Call call) {
    Step<S> next = specification.next(state, String.valueOf(call.input()));
    return switch (call.outcome()) {
      case OK -> accepts(next.answer(), call.output()) ? next.state() : null;
      case FAIL, INFO -> next.state();
    };
  }

  private static boolean accepts(@Nullable String expected, @Nullable Object reply) {
    return expected == null || expected.equals(reply) || Printable.inUtf8(expected).equals(reply);
  }

  @Override
  public @Nullable String refusal(S state, Call call) {
    String answer = specification.next(state, String.valueOf(call.input())).answer();
    return "the right answer is " + (answer == null ? "any" : '"' + Printable.inUtf8(answer) + '"');
  }

  @Override
  public Role role(Call call) {
    return call.f().equals(OwnService.REQUEST) && call.input() instanceof String
        ? PartialModel.super.role(call)
        : Role.FOREIGN;
  }

  @Override
  public @Nullable Object partition(Call call) {
    return specification.part(String.valueOf(call.input()));
  }

  @Override
  public String vocabulary() {
    return "requests as texts";
  }
}
