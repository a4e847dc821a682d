package io.quorate.testkit;

import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Executes a model as a service. */
final class ModelService<S> implements TextService {

  private final ServiceModel<S> model;

  /** The state of each partition; the key is null for an unpartitioned model. */
  private final Map<@Nullable Object, S> states = new HashMap<>();

  ModelService(ServiceModel<S> model) {
    this.model = model;
  }

  @Override
  public String answer(String request) {
    Object part = model.part(request);
    Step<S> next = model.next(states.getOrDefault(part, model.initial()), request);
    states.put(part, next.state());
    return next.answer() == null ? "" : next.answer();
  }
}
