package io.quorate.node;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request has no answer, but it may have been executed, or may be later. Repeat a command with
 * {@link Group#retry}, which never runs it twice; repeat any other request as it was.
 */
public final class UnknownOutcomeException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final @Nullable RequestId requestId;

  public UnknownOutcomeException(String message, @Nullable RequestId requestId) {
    super(message, null, true, false);
    this.requestId = requestId;
  }

  /**
   * The id for {@link Group#retry}. It is empty if the request was not a command, or if the group
   * no longer remembers the command, so that a retry could tell no more.
   */
  public Optional<RequestId> requestId() {
    return Optional.ofNullable(requestId);
  }
}
