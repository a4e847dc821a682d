package io.quorate.fabric.server;

import io.quorate.check.history.Call;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.fabric.app.OwnService;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import org.jspecify.annotations.Nullable;

/** Adapts a user's {@link ServiceModel} to the checker's {@link Model}. */
public final class RequestModel<S> implements Model<S> {

  private final ServiceModel<S> specification;

  public RequestModel(ServiceModel<S> specification) {
    this.specification = specification;
  }

  @Override
  public String name() {
    return specification.getClass().getSimpleName();
  }

  @Override
  public S init() {
    return specification.initial();
  }

  @Override
  public @Nullable S step(S state, Call call) {
    Step<S> next = specification.next(state, String.valueOf(call.input()));
    return switch (call.outcome()) {
      case OK -> next.answer() == null || next.answer().equals(call.output()) ? next.state() : null;
      case FAIL, INFO -> next.state();
    };
  }

  @Override
  public @Nullable String refusal(S state, Call call) {
    String answer = specification.next(state, String.valueOf(call.input())).answer();
    return "the right answer is " + (answer == null ? "any" : '"' + answer + '"');
  }

  @Override
  public Role role(Call call) {
    return call.f().equals(OwnService.REQUEST) && call.input() instanceof String
        ? Model.super.role(call)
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
