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

  private static final String OTHERS =
      "(java|jdk)\\..*|io\\.quorate\\.(testkit\\.FirstException.*|fabric\\.server\\.TimedProgram)";

  private final String request;

  /** {@code thrown} is null if the service answered null. */
  public ServiceFailure(String request, @Nullable Throwable thrown) {
    this(describe(request, thrown), request, thrown);
  }

  private ServiceFailure(String message, String request, @Nullable Throwable thrown) {
    super(message, thrown);
    this.request = request;
  }

  /** The service has thrown in a method that has no request. */
  public static ServiceFailure in(String method, Throwable thrown) {
    return new ServiceFailure(threw(thrown, "in " + method), "", thrown);
  }

  private static String describe(String request, @Nullable Throwable thrown) {
    String quoted =
        request.length() <= REQUEST_CHARS_MAX
            ? '"' + request + '"'
            : '"' + request.substring(0, REQUEST_CHARS_MAX) + "\"...";
    if (thrown == null) {
      return "your service answered null to the request " + quoted;
    }
    return threw(thrown, "on the request " + quoted);
  }

  private static String threw(Throwable thrown, String where) {
    String cause = thrown.getCause() == null ? "" : " (caused by " + thrown.getCause() + ")";
    return "your service threw " + thrown + cause + " " + where + frames(thrown);
  }

  /** The frames above the call of the service, without those of the JDK and of Quorate. */
  private static String frames(Throwable thrown) {
    List<String> own =
        Stream.of(thrown.getStackTrace())
            .takeWhile(each -> !each.getClassName().equals("io.quorate.fabric.app.OwnService"))
            .filter(each -> !each.getClassName().matches(OTHERS))
            .map(each ->
                "%s.%s(%s:%s)"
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
