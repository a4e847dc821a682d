package io.quorate.fabric.app;

import io.quorate.check.model.Model;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.server.RequestModel;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * How the clients of a test talk to a {@link RealServer}.
 *
 * @param requests draws a request
 * @param encoder gives the bytes of a request
 * @param decoder gives the answer in all bytes since the request, or null if more must come; is
 *     itself null if answers are only compared between the copies
 * @param specification the right answers; null for any
 */
public record Dialect(
    Function<? super RandomGenerator, String> requests,
    Function<String, byte[]> encoder,
    @Nullable Function<byte[], @Nullable String> decoder,
    @Nullable ServiceModel<?> specification) {

  static Model<?> model(ServiceModel<?> specification) {
    return new RequestModel<>(new ServerModel<>(specification));
  }

  /** A history has requests with their marks, which a user's model must not see. */
  private record ServerModel<S>(ServiceModel<S> plain) implements ServiceModel<S> {
    @Override
    public S initial() {
      return plain.initial();
    }

    @Override
    public Step<S> next(S state, String request) {
      return plain.next(state, ScriptLine.parse(request).literal());
    }

    @Override
    public @Nullable Object part(String request) {
      return plain.part(ScriptLine.parse(request).literal());
    }
  }
}
