package io.quorate.build;

import java.util.List;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/**
 * With {@code -Dquorate.short}, ends every jqwik property after a fifth of its tries.
 *
 * <p>A lower number of tries would change what jqwik generates. This way a short run checks the
 * first samples of the full one, and so the full run repeats any failure.
 */
public final class FewerTries implements AroundPropertyHook, AroundTryHook {
  private static final boolean SHORT = Boolean.getBoolean("quorate.short");
  private static final int JQWIK_DEFAULT_TRIES = 1_000;
  private static final int DIVISOR = 5;

  private int triesLeft;

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) throws Throwable {
    triesLeft = Math.ceilDiv(context.attributes().tries().orElse(JQWIK_DEFAULT_TRIES), DIVISOR);
    return property.execute();
  }

  @Override
  public TryExecutionResult aroundTry(
      TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
    TryExecutionResult result = attempt.execute(parameters);
    if (SHORT && result.isSatisfied() && --triesLeft <= 0) {
      return TryExecutionResult.satisfied(true);
    }
    return result;
  }
}
