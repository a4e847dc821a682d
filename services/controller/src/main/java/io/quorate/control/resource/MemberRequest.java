package io.quorate.control.resource;

import io.quorate.control.records.Edit;
import java.util.Optional;

/** What a member of a project asks for, before it is carried out. */
public final class MemberRequest {

  private final Edit edit;
  private final String project;
  private final AttributeMap before;
  private final AttributeMap changes;

  MemberRequest(Edit edit, String project, AttributeMap before, AttributeMap changes) {
    this.edit = edit;
    this.project = project;
    this.before = before;
    this.changes = changes;
  }

  /** The request's transaction. */
  public Edit edit() {
    return edit;
  }

  /** The member's. */
  public String project() {
    return project;
  }

  /** The resource as it is stored; empty if it is new. */
  public AttributeMap before() {
    return before;
  }

  /**
   * The checked values that differ from those it has, or would get by default. For an action, the
   * action's request.
   */
  public AttributeMap changes() {
    return changes;
  }

  /** One of the {@link #changes} that is a string; empty if it is absent or null. */
  public Optional<String> text(String attribute) {
    return Optional.ofNullable((String) changes.get(attribute));
  }

  /** A resource that the member sees. Refuses the request with status 404 for any other. */
  public AttributeMap get(ResourceType type, String id) {
    return new MemberRules(project, type).get(edit, id);
  }

  /** As {@link #get}, and refuses the request with status 403 unless the member may change it. */
  public AttributeMap getOwn(ResourceType type, String id) {
    return new MemberRules(project, type).getOwn(edit, id);
  }
}
