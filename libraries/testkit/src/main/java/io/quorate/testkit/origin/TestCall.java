package io.quorate.testkit.origin;

import io.quorate.base.file.BadFile;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets a trial's service, requests and model back. They are usually lambdas, which cannot be saved,
 * so this calls the test again and stops it when it checks that trial.
 */
public final class TestCall {

  private static final ScopedValue<TestCall> CURRENT = ScopedValue.newInstance();

  /** How many trials each test has checked in this process. */
  private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();

  /** An error, so that it passes the test's handlers of exceptions. */
  private static final class Stop extends Error {
    private static final long serialVersionUID = 1;
  }

  private final TrialOrigin wanted;
  private final Map<String, Integer> counts = new HashMap<>();
  private @Nullable TrialCode found;

  private TestCall(TrialOrigin wanted) {
    this.wanted = wanted;
  }

  /**
   * Runs the test up to the trial; earlier trials of the test run as usual.
   *
   * @throws BadFile if the test cannot be called, or does not get that far
   */
  public static TrialCode code(TrialOrigin trial, ClassLoader classes) {
    TestCall call = new TestCall(trial);
    String problem =
        trial.test().obstacle().isEmpty()
            ? ScopedValue.where(CURRENT, call).call(() -> call.invoke(classes))
            : "cannot be called without its test framework, because " + trial.test().obstacle();
    if (call.found == null) {
      throw BadFile.whole(
          trial.test().shortName(), problem, "to repeat the trial, run " + trial.command());
    }
    return call.found;
  }

  /** The running test. */
  public static TestMethod test() {
    return CURRENT.isBound() ? CURRENT.get().wanted.test() : TestMethod.current();
  }

  /** Counts a further trial of the test, from 1. */
  public static int nextTrialOf(TestMethod test) {
    return (CURRENT.isBound() ? CURRENT.get().counts : COUNTS)
        .merge(test.type() + "#" + test.method(), 1, Integer::sum);
  }

  /** Stops the test if it was called to get this trial. */
  public static void reached(String name, TrialCode code) {
    if (CURRENT.isBound()) {
      TestCall call = CURRENT.get();
      if (call.found == null && call.wanted.name().equals(name)) {
        call.found = code;
      }
      if (call.found != null) {
        throw new Stop();
      }
    }
  }

  /** Returns how the call ended, for the case that it missed the trial. */
  private String invoke(ClassLoader classes) {
    try {
      Class<?> type = Class.forName(wanted.test().type(), true, classes);
      Method method = method(type);
      Object instance = Modifier.isStatic(method.getModifiers()) ? null : create(type);
      method.setAccessible(true);
      method.invoke(
          instance, method.getParameterCount() == 0 ? new Object[0] : new Object[] {new String[0]});
      return "ended without checking the trial " + wanted.name();
    } catch (ClassNotFoundException e) {
      return "the class path does not have " + wanted.test().type();
    } catch (InvocationTargetException e) {
      return failure(e.getCause());
    } catch (ReflectiveOperationException | LinkageError e) {
      return failure(e);
    }
  }

  private static String failure(@Nullable Throwable thrown) {
    return thrown instanceof NoClassDefFoundError missing
        ? "the class path does not have " + String.valueOf(missing.getMessage()).replace('/', '.')
        : "failed before the trial with " + String.valueOf(thrown).lines().findFirst().orElse("");
  }

  private Method method(Class<?> type) throws NoSuchMethodException {
    String name = wanted.test().method();
    return Stream.of(type.getDeclaredMethods())
        .filter(each -> each.getName().equals(name))
        .filter(each -> each.getParameterCount() == 0 || name.equals(TestMethod.MAIN))
        .findFirst()
        .orElseThrow(() -> new NoSuchMethodException(name));
  }

  private static Object create(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }
}
