package io.quorate.control.resource;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A resource that is about to be created or updated.
 *
 * @param next what will be stored; it may be changed
 * @param before what is stored; empty if the resource is new
 * @param request the values that the client has sent
 */
public record ResourceChange(AttributeMap next, AttributeMap before, AttributeMap request) {

  public boolean isNew() {
    return before.isEmpty();
  }

  public boolean isGiven(String attribute) {
    return request.containsKey(attribute);
  }

  /** True if the attribute gets another value than it has. */
  public boolean changes(String attribute) {
    return !Objects.equals(before.get(attribute), next.get(attribute));
  }

  /** Sets an attribute that has no value yet, not even null. */
  public void choose(String attribute, @Nullable Object value) {
    if (!next.containsKey(attribute)) {
      next.put(attribute, value);
    }
  }
}
