package io.quorate.testkit.origin;

import java.lang.StackWalker.StackFrame;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The method that runs a trial. Annotations are recognized by name, so that the test kit needs no
 * test framework.
 *
 * @param type the binary name of its class
 * @param selector its value of Maven's {@code -Dtest}; empty if it is a program's {@code main}
 * @param obstacle why it cannot be called without its framework; empty if it can
 */
public record TestMethod(String type, String method, String selector, String obstacle) {

  static final String MAIN = "main";

  private static final String MACHINERY =
      "(java|jdk|org\\.junit|org\\.assertj|org\\.testng|net\\.jqwik)\\..*"
          + "|io\\.quorate\\.testkit\\.(origin\\..*|(Node)?Trial(Check|Names|Settings)?)";

  public TestMethod {
    Stream.of(type, method, selector, obstacle).forEach(Objects::requireNonNull);
  }

  /**
   * The test on this thread's stack, or else the calling code's {@code main} or outermost method.
   */
  public static TestMethod current() {
    List<StackFrame> stack = stack();
    for (StackFrame frame : stack) {
      Optional<Method> test = methods(frame).filter(TestMethod::isTest).findFirst();
      if (test.isPresent()) {
        return of(frame, obstacle(test.get()));
      }
    }
    StackFrame caller = stack.getFirst();
    for (StackFrame frame : stack) {
      if (frame.getMethodName().equals(MAIN) && isSameCode(frame, caller)) {
        return of(frame, "");
      }
    }
    StackFrame outermost =
        stack.stream().takeWhile(frame -> !isMachinery(frame)).reduce(caller, (_, outer) -> outer);
    return of(outermost, "no test method was on the trial's thread");
  }

  /** The method that called the test kit, by its class and name. */
  public static String caller() {
    StackFrame frame = stack().getFirst();
    return frame.getClassName().replaceFirst(".*[.$]", "") + "." + methodName(frame);
  }

  /** The class without its package, and the method: {@code TicketsTest.ticketsAreLinearizable}. */
  public String shortName() {
    return type.replaceFirst(".*\\.", "").replace('$', '.') + "." + method;
  }

  /** From the caller of the test kit outward. */
  private static List<StackFrame> stack() {
    List<StackFrame> all =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(Stream::toList);
    List<StackFrame> outside = all.stream().dropWhile(TestMethod::isMachinery).toList();
    return outside.isEmpty() ? List.of(all.getLast()) : outside;
  }

  private static boolean isMachinery(StackFrame frame) {
    return frame.getClassName().matches(MACHINERY);
  }

  /** False for the {@code main} of a test runner or launcher. */
  private static boolean isSameCode(StackFrame one, StackFrame other) {
    return one.getDeclaringClass()
        .getProtectionDomain()
        .equals(other.getDeclaringClass().getProtectionDomain());
  }

  private static TestMethod of(StackFrame frame, String obstacle) {
    String method = methodName(frame);
    boolean inherited = Modifier.isAbstract(frame.getDeclaringClass().getModifiers());
    String selector = (inherited ? "*" : frame.getClassName()) + "#" + method;
    return new TestMethod(
        frame.getClassName(), method, method.equals(MAIN) ? "" : selector, obstacle);
  }

  private static String methodName(StackFrame frame) {
    return frame.getMethodName().replaceAll("lambda\\$|\\$\\d+|[<>]", "");
  }

  private static Stream<Method> methods(StackFrame frame) {
    try {
      return Stream.of(frame.getDeclaringClass().getDeclaredMethods())
          .filter(each -> each.getName().equals(frame.getMethodName()))
          .filter(each -> List.of(each.getParameterTypes()).equals(parameters(frame)));
    } catch (LinkageError optionalDependencyIsMissing) {
      return Stream.empty();
    }
  }

  private static List<Class<?>> parameters(StackFrame frame) {
    return frame.getMethodType().parameterList();
  }

  private static boolean isTest(Method method) {
    return annotations(method.getAnnotations())
        .flatMap(type -> Stream.concat(Stream.of(type), annotations(type.getAnnotations())))
        .anyMatch(type -> type.getSimpleName().matches("Test|Testable|TestTemplate|Property"));
  }

  private static String obstacle(Method test) {
    Class<?> type = test.getDeclaringClass();
    if (test.getParameterCount() > 0) {
      return "it has parameters";
    }
    if (Modifier.isAbstract(type.getModifiers())
        || Stream.of(type.getDeclaredConstructors()).allMatch(c -> c.getParameterCount() > 0)) {
      return "only its framework can create its class";
    }
    boolean setsUp =
        Stream.<Class<?>>iterate(type, each -> each != Object.class, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getDeclaredMethods()))
            .flatMap(each -> annotations(each.getAnnotations()))
            .anyMatch(each -> each.getSimpleName().startsWith("Before"));
    return setsUp ? "its class has set-up methods" : "";
  }

  private static Stream<Class<? extends Annotation>> annotations(Annotation[] present) {
    return Stream.of(present).map(Annotation::annotationType);
  }
}
