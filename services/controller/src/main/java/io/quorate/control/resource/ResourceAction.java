package io.quorate.control.resource;

import io.quorate.control.records.Edit;

/**
 * An operation on one resource, at {@code PUT /v2.0/COLLECTION/ID/NAME}.
 *
 * @param request an {@linkplain ValueType#object object}
 */
public record ResourceAction(
    String name, String description, ValueType request, ValueType answer, Handler handler) {

  /** Carries the action out in a transaction, and returns the answer. */
  @FunctionalInterface
  public interface Handler {
    AttributeMap apply(Edit edit, AttributeMap resource, AttributeMap request);
  }
}
