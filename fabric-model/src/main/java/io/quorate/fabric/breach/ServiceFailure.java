package io.quorate.fabric.breach;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user's service has thrown, or has answered null. The message has only the user's frames. */
public final class ServiceFailure extends RuntimeException {

  private static final long serialVersionUID = 1;
  private static final int FRAMES_MAX = 6;
  private static final int REQUEST_CHARS_MAX = 200;

  private final String request;

  /** {@code thrown} is null if the service answered null. */
  public ServiceFailure(String request, @Nullable Throwable thrown) {
    super(describe(request, thrown), thrown);
    this.request = request;
  }

  private static String describe(String request, @Nullable Throwable thrown) {
    String quoted =
        request.length() <= REQUEST_CHARS_MAX
            ? '"' + request + '"'
            : '"' + request.substring(0, REQUEST_CHARS_MAX) + "\"...";
    if (thrown == null) {
      return "your service answered null to the request " + quoted;
    }
    String cause = thrown.getCause() == null ? "" : " (caused by " + thrown.getCause() + ")";
    return "your service threw " + thrown + cause + " on the request " + quoted + frames(thrown);
  }

  /** The frames above the call of the service, without those of the JDK and the test kit. */
  private static String frames(Throwable thrown) {
    List<String> own =
        Stream.of(thrown.getStackTrace())
            .takeWhile(each -> !each.getClassName().equals("io.quorate.fabric.app.OwnService"))
            .filter(
                each -> !each.getClassName().matches("(java|jdk)\\..*|.*testkit\\.FirstException"))
            .map(
                each ->
                    "%s.%s(%s:%d)"
                        .formatted(
                            each.getClassName(),
                            each.getMethodName(),
                            each.getFileName(),
                            each.getLineNumber()))
            .distinct()
            .limit(FRAMES_MAX)
            .toList();
    String callers = own.stream().skip(1).collect(Collectors.joining(" < "));
    return own.isEmpty()
        ? ""
        : Breach.THROWN_AT + own.getFirst() + (callers.isEmpty() ? "" : Breach.CALLERS + callers);
  }

  public Breach breach() {
    return Invariant.SERVICE_ANSWERS.broken(String.valueOf(getMessage())).aboutCommand(request);
  }
}
